/** Rules that keep Jobs and CronJobs from running twice or being cut short. */
@NullMarked
package io.qonnect.planner.copies.rules.jobs;

import org.jspecify.annotations.NullMarked;
