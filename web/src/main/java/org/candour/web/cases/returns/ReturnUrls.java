package org.candour.web.cases.returns;

import java.util.Arrays;
import java.util.stream.Collectors;
import org.candour.application.cases.CaseView;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Urls;

/** URLs of the pages for requesting and tracking returns. */
public final class ReturnUrls {
  /** The path of the Returns tab, below the case's URL. */
  public static final String TAB = "/returns";

  private ReturnUrls() {}

  static String tab(CaseView view) {
    return CaseHeader.url(view.caller(), view.reference()) + TAB;
  }

  /** Returns the URL of the request form, to which chases are also posted. */
  public static String request(CaseView view, String review) {
    return CaseHeader.url(view.caller(), view.reference()) + Urls.of("reviews", review, "agencies");
  }

  public static String request(CaseView view, String review, String step) {
    return request(view, review) + "?step=" + Urls.encode(step);
  }

  /** Returns the URL of the form that takes an agency's contact and chases its return. */
  public static String chase(CaseView view, String review, String step, String... agencies) {
    return request(view, review, step)
        + Arrays.stream(agencies)
            .map(agency -> "&chase=" + Urls.encode(agency))
            .collect(Collectors.joining());
  }
}
