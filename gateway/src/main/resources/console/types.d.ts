// The console's own types. `.ci/console` generates those of the namespace Api from openapi.yaml. This file is not served.

type Children = import('preact').ComponentChildren;
type InputOf = Event & { currentTarget: HTMLInputElement };
/** The right that a change needs. */
type Need = 'operate' | 'publish' | { namespace: string };

type Page<T> = Omit<Api.EventPage, 'items'> & { items: T[] };
type Weights = Api.AppStatus['weights'];
type Victim = Api.FindingImpact['victims'][number];
type RunbookArticle = Api.RunbookPage['items'][number];
type ChoiceSums = Pick<Api.SavingsLine, 'used' | 'baseline' | 'savedByChoice'>;
/** A cluster with the fields that the overview always has. */
type MappedCluster = Api.ClusterCard &
  Required<Pick<Api.ClusterCard, 'label' | 'applications' | 'down' | 'degraded' | 'guests'>>;
/** What all kinds of moves, and components that cannot move, have in common. */
type Transfer = Pick<Api.PredictedMove, 'application' | 'component'> & Partial<Api.PredictedMove>;
type Overview = Required<Omit<Api.Overview, 'clusters'>> & { clusters: MappedCluster[] };
