/** Reads series from CSV files as portals and spreadsheets save them. */
@NullMarked
package io.qonnect.client.backtest.csv;

import org.jspecify.annotations.NullMarked;
