/** Leaves fields and objects to others: ignored fields, the suspension of Jobs and CronJobs, and repairs during a pause. */
@NullMarked
package io.qonnect.agent.reconcile.fields;

import org.jspecify.annotations.NullMarked;
