package org.candour.web.common.challenges;

import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;

/** The link to the form that records the national Panel's disagreement with a decision. */
public final class PanelDisagreementLink {
  private PanelDisagreementLink() {}

  /** Returns empty if the reader cannot record one in any review. */
  public static Optional<Link> of(CaseView view) {
    return view.openToPanelDisagreement().stream()
        .findAny()
        .map(
            review ->
                Link.to(
                    "Record that the national Panel disagrees",
                    Urls.inPartnership(view.caller(), "cases", view.reference(), "scrutiny")
                        + "#panel"));
  }
}
