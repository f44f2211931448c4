package org.candour.engine.text;

import java.util.Optional;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.ReviewEvent.CaseOpened;
import org.candour.domain.journal.ReviewEvent.CaseVoided;
import org.candour.domain.journal.ReviewEvent.FactsRecorded;
import org.candour.domain.journal.ReviewEvent.ReviewOpened;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.progress.ReviewName;

/** Describes entries that open a case or review, record facts or set the case aside. */
record ReviewEntryFormatter(CaseNames names) {
  EntryText text(ReviewEvent event) {
    if (event instanceof CaseOpened) {
      return EntryText.of(isMatter(ReviewOpened.FIRST) ? "Reference allocated" : "Case opened");
    }
    if (event instanceof FactsRecorded) {
      return FamilyEntryFormatter.ofFacts(event, names.assessment().facts());
    }
    if (event instanceof ReviewOpened reviewOpened) {
      return opened(reviewOpened);
    }
    if (event instanceof CaseVoided caseSetAside) {
      return EntryText.of(
          "Opened by mistake",
          caseSetAside.instead().map(other -> "The correct case is " + other + ".").stream()
              .toArray(String[]::new));
    }
    if (event instanceof ReviewEvent.ReferralTakenOn) {
      return EntryText.of("Referral taken on by the business unit");
    }
    if (event instanceof ReviewEvent.ReviewContinued link) {
      return EntryText.of(
          "Reviews joined",
          "“"
              + typeOf(link.review())
              + "” keeps the referral date"
              + (link.decidedAs().isPresent() ? " and the decision" : "")
              + " of “"
              + typeOf(link.from())
              + "”.");
    }
    if (event instanceof ReviewEvent.ReviewEndedEarly ended) {
      return EntryText.of(
          "Review ended: " + typeOf(ended.review()),
          ended
              .instead()
              .map(other -> "Replaced by “" + typeOf(other) + "”.")
              .orElse("Opened by mistake."));
    }
    if (event instanceof ReviewEvent.CasePassedOn passedOn) {
      return EntryText.of(
          "Passed to another area", "Agreed on " + LondonTime.format(passedOn.agreed()) + ".");
    }
    return EntryText.GENERIC;
  }

  private boolean isMatter(String review) {
    return names.review(review).filter(status -> status.type().isMatter()).isPresent();
  }

  private EntryText opened(ReviewOpened reviewOpened) {
    if (isMatter(reviewOpened.review())) {
      return EntryText.of("Opened: " + type(reviewOpened));
    }
    if (!reviewOpened.review().equals(ReviewOpened.FIRST)
        && reviewOpened.agency().isEmpty()
        && reviewOpened.answers().isEmpty()) {
      return EntryText.of("Another review opened: " + type(reviewOpened));
    }
    String agency =
        reviewOpened.agency().isEmpty()
            ? Sentence.uncapitalise(Referrer.UNLISTED)
            : FrameworkNames.agency(names.framework(), reviewOpened.agency());
    return reviewOpened.review().equals(ReviewOpened.FIRST)
        ? EntryText.of("Referred: " + type(reviewOpened), "By " + agency + ".")
        : EntryText.of(
            "Another review opened: " + type(reviewOpened), "Referring agency: " + agency + ".");
  }

  /** Returns the name of the review type that was referred, whether or not it began. */
  private String type(ReviewOpened reviewOpened) {
    return names
        .review(reviewOpened.review())
        .map(ReviewStatus::type)
        .or(() -> Optional.ofNullable(names.framework().reviews().get(reviewOpened.type())))
        .map(ReviewType::name)
        .orElse(reviewOpened.type());
  }

  private String typeOf(String review) {
    return names.review(review).map(ReviewName::of).orElse("another review");
  }
}
