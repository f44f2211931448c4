package org.candour.application.reviews.actions;

import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.history.LiveCase;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.common.store.history.PastReview;
import org.candour.domain.pathway.ReviewType;

/** An action of an imported plan that has not become an ordinary action. */
public record ImportedAction(Caller caller, PastReview review, PastItem item)
    implements ListedAction {
  public String reference() {
    return review.continuedIn().map(LiveCase::reference).orElse(review.reference());
  }

  public String typeName() {
    return caller.framework().pathway(review.type()).map(ReviewType::name).orElse("");
  }

  public String owner() {
    String agency = item.progress().agency();
    return agency.isEmpty() ? item.sharedBy() : caller.framework().register().agencyName(agency);
  }

  public Optional<String> recommendation() {
    return review.item(item.parent()).map(PastItem::text);
  }

  /** Returns the result of its impact check, or an empty string. */
  public String checkResult() {
    return item.progress().effect().map(result -> result.label()).orElse("");
  }
}
