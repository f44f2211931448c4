package org.candour.engine.text;

import java.util.List;
import org.candour.domain.body.Body;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;

/** Describes the circulation of a draft and the comments on it. */
record CommentEntryFormatter(CaseNames names) {

  EntryText text(CommentEvent event) {
    String document =
        names
            .review(event.review())
            .flatMap(
                review ->
                    event.concernsReport()
                        ? review.type().report().map(ReportTemplate::name)
                        : ReviewDocument.find(review.type(), event.document())
                            .map(ReviewDocument::name))
            .map(name -> "“" + name + "”")
            .orElse("a document");
    if (event instanceof CommentEvent.DraftCirculated round) {
      List<String> bodies =
          round.bodies().stream()
              .map(id -> names.framework().body(id).map(Body::name).orElse(id))
              .toList();
      return EntryText.of(
          "Version " + round.version() + " of " + document + " sent for comment",
          "Sent to "
              + (event.concernsReport()
                  ? "the members of the deciding group who can read it"
                  : Sentence.and(bodies))
              + ".",
          "Comments close on " + LondonTime.format(round.closes()) + ".");
    }
    if (event instanceof CommentEvent.DraftCommented comment) {
      return EntryText.of(
          (comment.nothing() ? "No comments" : "Comment")
              + " on version "
              + comment.version()
              + " of "
              + document
              + comment.agency().map(agency -> ": " + agency(agency)).orElse(""));
    }
    if (event instanceof CommentEvent.FactCheckProposed proposed) {
      return EntryText.of(
          "Fact check of version " + proposed.version() + " of " + document + " requested",
          "To be sent to "
              + Sentence.and(proposed.agencies().stream().map(this::agency).toList())
              + ".");
    }
    if (event instanceof CommentEvent.FactCheckDeclined) {
      return EntryText.of("Fact check of " + document + " declined");
    }
    if (event instanceof CommentEvent.DraftSentToAgency sent) {
      return EntryText.of(
          "Version " + sent.version() + " of " + document + " sent to " + agency(sent.agency()),
          "Comments are due by " + LondonTime.format(sent.closes()) + ".");
    }
    CommentEvent.CommentAnswered answer = (CommentEvent.CommentAnswered) event;
    return EntryText.of(
        "Comment on " + document + (answer.accepted() ? " accepted" : " not accepted"),
        "It answers entry " + answer.comment() + ".");
  }

  private String agency(String id) {
    return FrameworkNames.agency(names.framework(), id);
  }
}
