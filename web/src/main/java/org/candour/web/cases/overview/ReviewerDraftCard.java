package org.candour.web.cases.overview;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.FileView;
import org.candour.application.reviews.documents.DocumentView;
import org.candour.application.work.overview.ReviewerPapers;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.documents.DocumentVersion;
import org.candour.engine.documents.ReviewDocuments;
import org.candour.web.cases.CaseDates;
import org.candour.web.cases.EarlierDecision;
import org.candour.web.common.Link;
import org.candour.web.reviews.documents.DocumentUrls;

/**
 * The latest version of the reviewer's report.
 *
 * @param summary where it has got to, as sentences
 * @param namesFound the name check's finding, as a sentence; empty if it found nothing
 * @param hiddenContent what would stop it from being published
 * @param sentBack the decision that sent this version back, if one did
 */
public record ReviewerDraftCard(
    String kicker,
    String title,
    String href,
    List<Link> links,
    String summary,
    String namesFound,
    List<String> hiddenContent,
    List<EarlierDecision> sentBack) {
  private static final int NAMES_SHOWN = 3;

  static ReviewerDraftCard of(CaseView view, ReviewerPapers.Draft draft) {
    DocumentView document = draft.document();
    DocumentVersion version = draft.latest().version();
    String href = DocumentUrls.page(view, document.review(), document.document().id());
    boolean signedOff = draft.latest().status() == DocumentView.Status.SIGNED_OFF;
    List<Link> links = new ArrayList<>();
    if (draft.latest().state() == FileView.State.OPENS) {
      links.add(Link.to("Download", DocumentUrls.download(view, version)));
    }
    if (!signedOff) {
      if (document.canCirculate()) {
        links.add(Link.to("Send for comment", href + "#circulate"));
      }
      links.add(Link.to("Attach a new version", href + "#attach-version"));
    }
    return new ReviewerDraftCard(
        signedOff ? "Your report" : "Your draft",
        document.document().name() + ", version " + version.number(),
        href,
        links,
        signedOff
            ? "It has been signed off."
            : sent(draft, LondonTime.dayOf(view.assessment().about())) + answered(document),
        finding(draft.namesFound()),
        draft.hiddenContent(),
        sentBack(view, draft));
  }

  private static List<EarlierDecision> sentBack(CaseView view, ReviewerPapers.Draft draft) {
    ReviewStatus review = view.assessment().review(draft.document().review()).orElseThrow();
    ReviewDocument document = draft.document().document();
    return ReviewDocuments.of(review, view.history())
            .sentBack(document)
            .filter(version -> version.number() == draft.latest().version().number())
            .isPresent()
        ? EarlierDecision.sentBack(view, review, document.step().id()).toList()
        : List.of();
  }

  /** Says who has this version, or else when it was attached. */
  private static String sent(ReviewerPapers.Draft draft, LocalDate today) {
    DocumentVersion version = draft.latest().version();
    List<String> sendings = new ArrayList<>();
    draft.document().rounds().stream()
        .filter(round -> round.round().event().version() == version.number())
        .reduce((earlier, later) -> later)
        .ifPresent(
            round ->
                sendings.add(
                    "to "
                        + Sentence.and(round.bodies())
                        + " on "
                        + CaseDates.brief(
                            round.round().entry().metadata().happened().day(), today)));
    draft
        .factCheck()
        .filter(check -> check.version() == version.number())
        .ifPresent(
            check ->
                sendings.add(
                    "to "
                        + Plural.count(check.agencies().size(), "agency", "agencies")
                        + " on "
                        + CaseDates.brief(check.sentOn(), today)));
    String status =
        sendings.isEmpty()
            ? "Attached on " + CaseDates.brief(version.attached().happened().day(), today) + "."
            : "Sent " + Sentence.and(sendings) + ".";
    return draft.document().factCheck().proposed().isPresent()
        ? status + " The business unit has yet to confirm your fact check."
        : status;
  }

  private static String answered(DocumentView document) {
    long made = document.comments().stream().filter(comment -> !comment.event().nothing()).count();
    return made == 0
        ? ""
        : " You have answered "
            + (made - document.unanswered())
            + " of "
            + Plural.count(made, "comment")
            + ".";
  }

  private static String finding(List<String> words) {
    List<String> shown =
        new ArrayList<>(words.stream().limit(NAMES_SHOWN).map(word -> "“" + word + "”").toList());
    if (words.size() > NAMES_SHOWN) {
      shown.add((words.size() - NAMES_SHOWN) + " more");
    }
    return words.isEmpty() ? "" : "The name check found " + Sentence.and(shown) + ".";
  }
}
