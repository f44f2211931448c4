package org.candour.application.assurance.scrutiny;

import java.util.List;
import org.candour.application.common.request.Caller;
import org.candour.engine.scrutiny.ReviewFigures;

/**
 * The cases of one partnership that a scrutineer may read.
 *
 * @param caller where the scrutineer stands there
 * @param cases the figures of the reviews of each case; the cases themselves may not fit in memory
 */
public record ScrutinisedCases(Caller caller, List<List<ReviewFigures>> cases) {
  public ScrutinisedCases {
    cases = List.copyOf(cases);
  }
}
