package org.candour.application.reviews.reports;

import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.engine.assessment.ReviewStatus;

/** Names the files of a case's generated documents, so that no two downloads share a name. */
public final class DocumentNames {

  private DocumentNames() {}

  /** Returns a name such as "AL-2027-0002 Letter to the referrer". It never names a person. */
  public static String of(CaseView view, ReviewStatus review, String document) {
    List<String> reviews = view.assessment().reviews().stream().map(ReviewStatus::review).toList();
    String reviewSuffix =
        reviews.size() > 1 ? " review " + (reviews.indexOf(review.review()) + 1) : "";
    return view.reference() + reviewSuffix + " " + document;
  }
}
