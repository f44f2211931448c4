package org.candour.api.cases;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.application.cases.CaseView;

/** A request not to approach the family. */
public record ContactPauseResponse(LocalDate since, LocalDate checkOn, Optional<String> askedBy) {

  public static Optional<ContactPauseResponse> in(CaseView view) {
    return view.contactPause()
        .map(pause -> new ContactPauseResponse(pause.since(), pause.checkOn(), pause.askedBy()));
  }
}
