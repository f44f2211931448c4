package org.candour.web.cases.returns;

import jakarta.ws.rs.NotFoundException;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.web.common.error.ClosedCaseException;

/** Explains why an agency's return cannot be opened, as far as the user may know. */
final class MissingReturn {
  private MissingReturn() {}

  /** Says that the case has closed only to someone who can open it. */
  static NotFoundException in(Optional<CaseView> visibleCase) {
    return visibleCase.flatMap(view -> view.assessment().closure()).isPresent()
        ? new ClosedCaseException()
        : new NotFoundException();
  }
}
