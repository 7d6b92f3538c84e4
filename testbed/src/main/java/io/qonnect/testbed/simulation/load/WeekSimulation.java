package io.qonnect.testbed.simulation.load;

import io.qonnect.client.store.usage.Savings;
import io.qonnect.client.store.usage.SavingsAggregator;
import io.qonnect.kb.quantity.EstimatedConsumption;
import io.qonnect.testbed.simulation.truth.Amounts;
import io.qonnect.testbed.simulation.truth.Goal;
import io.qonnect.testbed.simulation.truth.Ledger;
import io.qonnect.testbed.simulation.truth.Scenario;
import io.qonnect.testbed.simulation.truth.ScenarioGenerator;
import io.qonnect.testbed.simulation.truth.TrueApplication;
import java.util.List;
import java.util.Objects;
import java.util.function.ToDoubleFunction;

/** Runs a federation for days, and compares what {@code report} says of each application with the {@link Ledger}. */
public final class WeekSimulation {
    /** The largest relative difference between {@code report} and the ledger that counts as agreement. */
    public static final double TOLERANCE = 0.02;

    /** An application with fewer gigabytes is compared as if it had so many, since one minute of a move would otherwise decide. */
    private static final double FEW_GIGABYTES = 5;

    private WeekSimulation() {}

    /**
     * The sums of one application.
     *
     * @param reported what {@code report} says that the application used
     * @param used what the ledger has counted
     * @param staying what the ledger has counted for the same pods in their first clusters
     */
    public record Account(String application, Goal goal, Amounts reported, Amounts used, Amounts staying) {
        /** Returns the size of the relative error of {@code report} for each quantity. */
        public Amounts error() {
            return new Amounts(
                    error(reported.euros(), used.euros(), 0),
                    error(reported.kilowattHours(), used.kilowattHours(), 0),
                    error(reported.grams(), used.grams(), 0),
                    error(reported.gigabytes(), used.gigabytes(), FEW_GIGABYTES));
        }

        private static double error(double reported, double counted, double floor) {
            return Math.abs(reported - counted) / Math.max(Math.abs(counted), floor);
        }

        /** Returns the share of its goal that the application has truly saved by moving; a loss is negative. */
        public double saving() {
            return 1 - goal.of(used) / goal.of(staying);
        }
    }

    /** The result of one run. */
    public record Outcome(Scenario scenario, List<Account> accounts, int moves, List<String> trace) {
        /** Returns the largest relative error of {@code report} among the applications. */
        public double error(ToDoubleFunction<Amounts> quantity) {
            return accounts.stream()
                    .map(Account::error)
                    .mapToDouble(quantity)
                    .max()
                    .orElseThrow();
        }

        /** Whether {@code report} agrees with the ledger on every quantity of every application. */
        public boolean agrees() {
            return error(error -> Math.max(
                            Math.max(error.euros(), error.kilowattHours()), Math.max(error.grams(), error.gigabytes())))
                    <= TOLERANCE;
        }
    }

    public static Outcome run(long seed) {
        return run(ScenarioGenerator.ofDays(seed, 7));
    }

    public static Outcome run(Scenario scenario) {
        LoadedFederation federation = new LoadedFederation(scenario);
        Ledger ledger = new Ledger(federation.world);
        federation.run(moves -> ledger.count(scenario.tickSeconds()));
        SavingsAggregator report = new SavingsAggregator(LoadedFederation.START, application -> true);
        federation.plane.history().forEach(report::accept);
        Savings savings = report.savings();
        List<Account> accounts = scenario.applications().stream()
                .map(application -> new Account(
                        application.name(),
                        application.goal(),
                        reported(savings, application),
                        ledger.used(application.name()),
                        ledger.staying(application.name())))
                .toList();
        return new Outcome(scenario, accounts, savings.moves().size(), federation.trace());
    }

    /** Returns the share of a goal that all applications with that goal have saved together; NaN = there is none. */
    public static double saving(List<Account> accounts, Goal goal) {
        List<Account> following =
                accounts.stream().filter(account -> account.goal() == goal).toList();
        return 1
                - following.stream().map(Account::used).mapToDouble(goal::of).sum()
                        / following.stream()
                                .map(Account::staying)
                                .mapToDouble(goal::of)
                                .sum();
    }

    /** Returns the sums of {@code report}. Every cluster has exchange rates, so money in another currency than euros is missing from them. */
    private static Amounts reported(Savings savings, TrueApplication application) {
        Savings.Line line = savings.namespaces().stream()
                .filter(one -> one.name().equals(application.name()))
                .findFirst()
                .orElseThrow();
        EstimatedConsumption used = line.used();
        return new Amounts(
                used.money().getOrDefault("EUR", 0.0),
                Objects.requireNonNullElse(used.wattHours(), 0.0) / 1000,
                Objects.requireNonNullElse(used.grams(), 0.0),
                line.traffic().gigabytes());
    }
}
