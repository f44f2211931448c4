package org.candour.web.records.erasure;

import org.candour.web.common.form.Control;

/** The fields that the forms for erasing answers, stored data and whole records share. */
public final class ErasureControls {
  public static final Control<Boolean> CONFIRMATION =
      Control.checkbox("sure").required("Confirm that you understand this cannot be undone");

  static final Control<String> REASON =
      Control.narrative("reason", "The reason").required("Enter the reason, and who asked for it");

  private ErasureControls() {}
}
