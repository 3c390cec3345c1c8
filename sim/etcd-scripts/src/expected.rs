//! What a script needs at the place of a syntax error.
use raft_core::texts;

texts! {
    /// What a parser has expected.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Expected {
        /// The name of a command.
        Command => "a command";
        /// No further argument.
        EndOfCommand => "the end of the command";
        /// The command that starts a scenario.
        ClusterFirst => "`cluster` as the first command";
        /// No second value for this argument.
        OnlyOnce(name: String) => "`{name}` only once";
        /// At most one of two arguments.
        NotBoth(first: String, second: String) => "`{first}` or `{second}`, not both";
        /// The operator for equality.
        DoubleEquals => "`==` to compare";
        /// The size of a cluster.
        NodeCount => "a number of nodes";
        /// The size of a cluster, up to this limit.
        NodeCountUpTo(max: usize) => "1 to {max} nodes";
        /// Any node.
        Node => "a node id or `leader`";
        /// A node of a cluster of this size.
        NodeUpTo(max: u64) => "a node from 1 to {max}";
        /// The ends of a link.
        TwoNodes => "two different nodes";
        /// A number of repetitions, up to this limit.
        CountUpTo(max: u64) => "a count from 1 to {max}";
        /// The end of a quoted string.
        ClosingQuote => "a closing `\"`";
        /// Any condition.
        Condition => "a condition such as leader == 1";
        /// A condition, in place of an unknown function.
        ConditionWithFunction => "a condition such as up(1) or committed(1) >= 5";
        /// A length of virtual time.
        Duration => "a duration such as 500ms or 2s";
        /// The argument of `run`.
        DurationOrUntil => "a duration such as 500ms or 2s, or `until` and a condition";
        /// A probability.
        Fraction => "a fraction such as 5% or 0.05";
        /// A write.
        Pair => "a key and its value, such as x=1";
        /// One direction between two nodes.
        Link => "a link such as 1->3";
        /// The name of one of etcd's message types.
        MessageType => "a message type such as MsgApp";
        /// An argument of `set`.
        Setting => "a setting such as prevote=true";
        /// The name of any mark.
        Mark => "a mark defined in this script";
        /// The name of a mark above this line.
        EarlierMark => "a mark defined earlier in the script";
        /// One of these words.
        OneOf(words: Vec<&'static str>) => "{}", one_of(words);
        /// Something in this iteration of a repeated command.
        InIteration(expected: Box<Expected>, command: String) => "{expected} in `{command}`";
        /// Something rare, which has only an English text.
        Other(text: String) => "{text}";
    }
}

fn one_of(words: &[&str]) -> String {
    match words {
        [] => "nothing".to_owned(),
        [one] => (*one).to_owned(),
        [most @ .., last] => format!("{} or {last}", most.join(", ")),
    }
}

impl From<String> for Expected {
    fn from(text: String) -> Self {
        Self::Other(text)
    }
}

impl From<&str> for Expected {
    fn from(text: &str) -> Self {
        Self::Other(text.to_owned())
    }
}

impl From<&Expected> for Expected {
    fn from(expected: &Expected) -> Self {
        expected.clone()
    }
}
