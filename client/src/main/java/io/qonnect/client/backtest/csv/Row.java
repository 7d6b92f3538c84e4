package io.qonnect.client.backtest.csv;

import java.util.List;

/** A row of a CSV file, without the empty cells at its end, and the line in which it begins. */
record Row(int line, List<String> cells) {
    String cell(int column) {
        return column < cells.size() ? cells.get(column) : "";
    }
}
