package org.candour.web.common.error;

import jakarta.ws.rs.NotFoundException;

/** A form is gone because its case has closed, which the user may know. */
public final class ClosedCaseException extends NotFoundException {
  private static final long serialVersionUID = 1;
}
