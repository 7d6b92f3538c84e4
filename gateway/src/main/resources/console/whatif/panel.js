import { useEffect } from 'preact/hooks';
import { applicationPath, clusterPath, setParameters, withQuery } from '../lib/address.js';
import { applicationName } from '../lib/format.js';
import { html } from '../lib/html.js';
import { never, useAnswer, useNow, useResource } from '../lib/resource.js';
import { CloseButton } from '../parts/dialog.js';
import { Icon } from '../parts/icon.js';
import { Empty, Loaded } from '../parts/layout.js';
import { WhatIfAnswer } from './answer.js';
import { ClauseForm } from './clause.js';
import { isComplete, questionOf, readClause, supposed, useClauses, writeClause } from './question.js';

/** @typedef {import('./question.js').Clause} Clause */

/** An answer plans all applications, so it is renewed by time and not after each change. */
const RENEW_MILLIS = 15_000;

export function WhatIfPanel() {
  const clauses = useClauses();
  /** @type {Api.ClusterCard[]} */
  const clusters = useResource('/clusters?limit=500', never).data?.items ?? [];
  const question = questionOf(clauses);
  const now = useNow(RENEW_MILLIS);
  const answer = useAnswer(question && { method: 'POST', path: '/what-if', body: question }, {
    round: document.hidden || Math.floor(now / RENEW_MILLIS),
  });
  useEffect(() => {
    supposed.set(answer.data ?? null);
    return () => supposed.set(null);
  }, [answer.data]);
  /** @param {Clause[]} next */
  const ask = (next) => setParameters({ if: next.map(writeClause) });
  return html`
    <aside class="panel" aria-label="What if">
      <header>
        <div><h2>What if</h2><p class="muted small">Planned by the lead’s own rules. Nothing changes.</p></div>
        <${CloseButton} onClick=${() => ask([])} />
      </header>
      <div class="stack">
        ${clauses.map(
          (clause, index) => html`
            <${ClauseForm} clause=${clause} clusters=${clusters}
              onChange=${(/** @type {Clause} */ next) => ask(clauses.with(index, next))}
              onRemove=${clauses.length > 1 ? () => ask(clauses.toSpliced(index, 1)) : null} />`,
        )}
        ${
          question
            ? html`
              <div><button type="button" onClick=${() => ask([...clauses, readClause('')])}><${Icon} name="plus" />And also</button></div>
              <section class="preview stack ${answer.current ? '' : 'outdated'}" aria-label="Answer" aria-busy=${!answer.current}>
                <${Loaded} resource=${answer}>${(/** @type {Api.WhatIfAnswer} */ data) => html`<${WhatIfAnswer} answer=${data} />`}<//>
              </section>
              <${NextSteps} clauses=${clauses.filter(isComplete)} />`
            : html`<${Empty} icon="whatif" title="Ask a question">See what would move, what would fit nowhere, and what it would cost.<//>`
        }
      </div>
    </aside>`;
}

/**
 * Returns the command and the dialog that make a clause real, if a user can do that.
 * @param {Clause} clause
 */
function stepOf({ kind, subject, detail, factor }) {
  const verb = { drained: 'drain', cordoned: 'cordon', uncordoned: 'uncordon' }[kind];
  if (verb) return [{ command: `qonnect ${verb} ${subject}`, path: withQuery(clusterPath(subject), { do: verb }) }];
  const some = detail ? `--component ${detail} ` : '';
  const options = {
    tier: `${some}--tier ${factor}`,
    noAffinity: `${some}--no-affinity`,
    noConstraint: `--no-constraint ${detail}`,
  }[kind];
  if (options) {
    const path = withQuery(applicationPath(subject), { do: 'edit' });
    return [{ command: `qonnect set placement ${applicationName(subject)} ${options}`, path }];
  }
  if (kind !== 'weights') return [];
  const command = `qonnect set qos ${applicationName(subject)} ${detail.replaceAll(',', ' ')}`;
  return [{ command, path: withQuery(applicationPath(subject), { do: 'weights', weights: detail }) }];
}

/** @param {{clauses: Clause[]}} props */
function NextSteps({ clauses }) {
  // A link may come from anybody, so only plain names are offered as a command.
  const steps = clauses.filter((clause) => /^[\w.:/=,-]+$/.test(writeClause(clause))).flatMap(stepOf);
  if (!steps.length) return null;
  return html`
    <div class="stack tight">
      <h3>Make it real</h3>
      ${steps.map(({ command, path }) => html`<p class="row"><span class="grow"><code>${command}</code></span><a class="button" href=${path}>Review</a></p>`)}
    </div>`;
}
