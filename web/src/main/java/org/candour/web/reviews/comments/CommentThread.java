package org.candour.web.reviews.comments;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.candour.domain.form.Option;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.documents.Comments;
import org.candour.engine.text.FrameworkNames;
import org.candour.web.common.form.Question;

/**
 * View model of the comments on a draft.
 *
 * @param noComments who replied that they have no comments
 * @param reply the form for a comment, if the user may make one
 */
public record CommentThread(
    List<Circulation> circulations,
    List<CommentLine> comments,
    List<String> noComments,
    List<ReplyForm> reply) {
  /** A circulation for comment. */
  public record Circulation(String summary, String message, String awaited) {}

  /**
   * The form for a comment.
   *
   * @param agencies those for which the business unit can record one
   * @param mayDecline whether “no comments” is offered
   */
  public record ReplyForm(
      List<Question.Pick> versions, List<Option> agencies, boolean mayDecline) {}

  /**
   * A comment.
   *
   * @param answer the author's reply; empty until there is one
   */
  public record CommentLine(
      long sequence,
      String where,
      String text,
      String by,
      boolean replaced,
      String status,
      String colour,
      String answer,
      String answeredBy,
      boolean canAnswer) {}

  /** How comments are shown to one user. */
  public record Reader(
      Framework framework,
      Function<JournalEntry, String> author,
      Predicate<Comments.Comment> isOnReplacedVersion,
      boolean answers) {}

  /** Lists the comments, with those that await an answer first. */
  public static CommentThread of(
      List<Circulation> circulations,
      List<Comments.Comment> comments,
      Reader reader,
      List<ReplyForm> reply) {
    return new CommentThread(
        circulations,
        comments.stream()
            .filter(comment -> !comment.event().nothing())
            .sorted(Comparator.comparing(comment -> !comment.awaitsAnswer()))
            .map(comment -> line(reader, comment))
            .toList(),
        comments.stream()
            .filter(comment -> comment.event().nothing())
            .map(comment -> by(reader, comment))
            .toList(),
        reply);
  }

  public static Circulation circulation(Comments.Round round, String sentTo, List<String> awaited) {
    return new Circulation(
        "Version "
            + round.event().version()
            + " was sent to "
            + sentTo
            + ". Last day for comments: "
            + LondonTime.format(round.event().closes())
            + ".",
        round.message(),
        awaited.isEmpty() ? "" : "No reply yet from " + Sentence.and(awaited) + ".");
  }

  /** Returns those for which the business unit can record a comment. */
  public static List<Option> agencies(Framework framework) {
    return framework.agencies().values().stream()
        .map(agency -> new Option(agency.id(), agency.name()))
        .toList();
  }

  public static CommentLine line(Reader reader, Comments.Comment comment) {
    long sequence = comment.entry().sequence();
    Optional<Comments.Reply> reply = comment.reply();

    return new CommentLine(
        sequence,
        comment.where().isEmpty() ? "The whole draft" : comment.where(),
        comment.text(),
        by(reader, comment),
        reader.isOnReplacedVersion().test(comment),
        reply.map(found -> found.accepted() ? "Accepted" : "Not accepted").orElse("Not answered"),
        reply.map(found -> found.accepted() ? "green" : "grey").orElse("yellow"),
        reply.map(Comments.Reply::text).orElse(""),
        reply
            .map(
                found ->
                    "Answered by "
                        + reader.author().apply(found.entry())
                        + " on "
                        + day(found.entry()))
            .orElse(""),
        reply.isEmpty() && reader.answers());
  }

  private static String by(Reader reader, Comments.Comment comment) {
    boolean late =
        comment.entry().verdict().marks().stream()
            .anyMatch(flag -> flag.kind() == EntryFlag.Kind.LATE);
    return reader.author().apply(comment.entry())
        + comment
            .event()
            .agency()
            .map(id -> ", for " + FrameworkNames.agency(reader.framework(), id))
            .orElse("")
        + ". Version "
        + comment.event().version()
        + ", "
        + day(comment.entry())
        + (late ? ", after the closing day" : "");
  }

  private static String day(JournalEntry entry) {
    return LondonTime.format(LondonTime.dayOf(entry.metadata().recorded()));
  }
}
