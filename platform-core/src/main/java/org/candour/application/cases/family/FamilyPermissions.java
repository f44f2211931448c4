package org.candour.application.cases.family;

import org.candour.application.cases.CaseView;

/** What the reader of a case may do with its family. */
public final class FamilyPermissions {
  private FamilyPermissions() {}

  /** Whether they may add, change and remove members. */
  public static boolean canChange(CaseView view) {
    return view.caller().canManageCases()
        && view.erased().isEmpty()
        && view.assessment().closure().isEmpty();
  }
}
