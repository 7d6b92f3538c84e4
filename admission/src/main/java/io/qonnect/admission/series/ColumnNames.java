package io.qonnect.admission.series;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Tells from the name of a column what the column holds. Every guess is shown to the user, who can overrule it. */
final class ColumnNames {
    /** Matches the name of a column of zones. */
    static final Pattern ZONE = Pattern.compile("(?i)(?<!time.?)zone|area|region|cluster|country|location");

    /** Matches the name of a column that identifies zones uniquely. */
    static final Pattern ZONE_ID = Pattern.compile("(?i)^(zone|area|region).?(id|key|code)$");

    /** Matches names that a column of zones may have, but other columns too. */
    static final Pattern PLACE = Pattern.compile("(?i)node|name|site|hub|point|market|city|state|gebiet|data.?cent");

    /** Matches the name of a column whose whole numbers count or identify something. */
    static final Pattern COUNTER = Pattern.compile(
            "^(Id|id|Unnamed: \\d+)$|(?i:^(\\w+[ _]|pt|node|loc)id$|^(\\w+[ _])?(index|pos|group|sequence|interval|period|year|month|week|day|hour|hr|minute)$)");

    /** Matches the name of a zone in ENTSO-E's older files, which stands in the header above no values. */
    static final Pattern BIDDING_ZONE = Pattern.compile("^(BZN|CTA|CTY|MBA)\\|.");

    /**
     * Matches the name of a column of averages or totals, or of Nord Pool's system price. A leading "? " matches too, because saving a file as Windows-1252 turns the average sign into a question mark.
     */
    static final Pattern SUMMARY =
            Pattern.compile("(?i)^([∅Ø⌀?] |(average|mean|total|sum|summe|mittelwert|durchschnitt)\\b|sys$)");

    /** Matches a name with its unit in brackets, as in {@code Belgien [€/MWh] Originalauflösungen}. */
    private static final Pattern WITH_UNIT =
            Pattern.compile("(?s)(.*?) ?(?:\\[([^]]*)]|\\(([^()]*/[kM]?W?[hH]r?)\\)).*");

    /** Matches the words that say what is measured, and not where. */
    private static final Pattern QUANTITY = Pattern.compile(
            "(spot)?(values?|prices?|preis|prix|precio|prezzo)|wert|cost|rate|tariff|spot|day|ahead|intraday|carbon|intensity|co2|emissions?|moer|lb?mp|import|export|buy|sell|forecast|actual|direct|lca|life|cycle|marginal|volume|load|demand|(in|ex)cl?|vat|net|gross|eur|usd|gbp|[km]wh");

    private ColumnNames() {}

    static String withoutUnit(String name) {
        return part(name, 1).orElse(name);
    }

    static Optional<String> unit(String name) {
        return part(name, 2).or(() -> part(name, 3));
    }

    /** Whether a name says only what is measured, as {@code Day-ahead Price [EUR/MWh]} does. */
    static boolean isQuantity(String name) {
        return isQuantity(words(name));
    }

    /**
     * Whether columns hold several quantities of one place. Words that all names share are ignored, so {@code DE price} and {@code FR price} are places, and {@code Agile import} and {@code Agile export} are not.
     */
    static boolean areQuantities(List<String> names) {
        Set<String> shared = words(names.get(0));
        names.forEach(name -> shared.retainAll(words(name)));
        return names.stream().anyMatch(name -> {
            Set<String> own = words(name);
            own.removeAll(shared);
            // spot nodes may be compared with others
            return isQuantity(own) && !own.equals(Set.of("spot"));
        });
    }

    private static boolean isQuantity(Set<String> words) {
        return !words.isEmpty() && words.stream().allMatch(QUANTITY.asMatchPredicate());
    }

    private static Set<String> words(String name) {
        return Arrays.stream(withoutUnit(name).toLowerCase(Locale.ROOT).split("[^\\p{L}\\d]+"))
                .filter(word -> !word.isEmpty())
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static Optional<String> part(String name, int group) {
        Matcher parts = WITH_UNIT.matcher(name);
        return parts.matches()
                ? Optional.ofNullable(parts.group(group)).filter(part -> !part.isEmpty())
                : Optional.empty();
    }
}
