package org.candour.application.meetings.packs;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.Passage.Labelled.Row;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.AgencyQuestion;
import org.candour.engine.assessment.ReviewChain;
import org.candour.engine.validation.Journal;

/** Builds a part for each reply to a question, which is printed after that agency's return. */
record ReplyParts(PackReviewSnapshot snapshot) {
  private static final String KEY = "reply-";

  static boolean includes(PackedPart part) {
    return part.key().startsWith(part.caseId() + "/" + KEY);
  }

  /** A review that opened decided also has the replies about the returns that it was given. */
  List<PackedPart> all() {
    Journal journal = Journal.of(snapshot.view().history());
    String review = snapshot.review().review();
    List<String> reviews =
        Stream.concat(Stream.of(review), ReviewChain.in(journal).decidedIn(review)).toList();
    return AgencyQuestion.in(journal.asOf(snapshot.made()), snapshot.view().assessment()).stream()
        .filter(question -> reviews.contains(question.asked().review()))
        .filter(question -> question.reply().isPresent() && question.text().isPresent())
        .map(this::part)
        .toList();
  }

  private PackedPart part(AgencyQuestion question) {
    long sequence = question.reply().orElseThrow().sequence();
    boolean withdrawn = snapshot.takenBack().contains(sequence);
    List<Row> rows =
        withdrawn
            ? List.of(snapshot.row("", "This was withdrawn after the pack was created."))
            : List.of(
                snapshot.row("Question", question.text().orElseThrow()),
                snapshot.row(
                    "Reply",
                    question.wholeReply().orElse("This reply is withheld from this copy.")));
    String agency = snapshot.agency(question.agency());
    String day = LondonTime.format(question.repliedOn().orElseThrow());
    List<Passage> passages =
        List.of(
            new Passage.Labelled(agency + ": reply to a question", LondonTime.shorten(day), rows));
    boolean whole = snapshot.omitted(Set.of(question.id(), sequence)).isEmpty();
    String variant = whole ? "" : PackedPart.compiled(passages);
    return snapshot
        .part(
            KEY + sequence,
            "Reply from " + agency,
            "Received " + day,
            withdrawn ? PackedPart.WITHDRAWN : variant,
            passages)
        .as(PackedPart.Kind.RETURN)
        .with(withdrawn ? OnlineDetails.NONE : OnlineDetails.ofEntry(sequence, List.of()));
  }
}
