/** Reads time series from CSV files in the formats that data websites and spreadsheets export. */
@NullMarked
package io.qonnect.client.backtest.csv;

import org.jspecify.annotations.NullMarked;
