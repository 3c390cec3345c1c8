// The page's buttons control the first two embeds, and the page lists the answers given in the third.
const backoff = document.getElementById('backoff').glass(1);
document.getElementById('reconnect').addEventListener('click', async () => {
  await backoff.seek('opening');
  await backoff.input('heal');
  await backoff.play();
});

const figure = document.getElementById('figure').glass(1);
document.getElementById('places').addEventListener('click', ({ target }) => {
  if (target.dataset.mark) figure.seek(target.dataset.mark);
});

const answers = document.getElementById('answers');
document.getElementById('lesson').addEventListener('raftglass-answer', ({ detail }) => {
  const line = document.createElement('li');
  line.textContent = `${detail.card}: ${detail.given}, ${detail.right ? 'right' : 'not right'}`;
  answers.append(line);
});
