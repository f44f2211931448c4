package org.candour.application.messaging.mail;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One matter in an email, worded both as a whole email and as a line in a list of several.
 *
 * @param subject the subject line if it is the only matter; it also heads its line in a list
 * @param opening the paragraphs before the link
 * @param closing the paragraphs after the link
 * @param essential what must still be said when it is only a line in a list; usually empty
 * @param due its due date, if it is a task that has one
 */
public record MailItem(
    MailKind kind,
    String subject,
    List<String> opening,
    Link link,
    List<String> closing,
    String essential,
    Optional<LocalDate> due) {
  public MailItem {
    opening = List.copyOf(opening);
    closing = List.copyOf(closing);
  }

  /** Creates a matter with one opening paragraph and no due date. */
  public static MailItem of(
      MailKind kind, String subject, String opening, Link link, String... closing) {
    return new MailItem(
        kind, subject, List.of(opening), link, List.of(closing), "", Optional.empty());
  }

  /**
   * The link in an email.
   *
   * @param text the instruction that introduces it
   * @param path the path segments of its page, relative to the partnership's URL
   */
  public record Link(String text, List<String> path) {
    public Link {
      path = List.copyOf(path);
    }

    public static Link to(String text, String... path) {
      return new Link(text, List.of(path));
    }

    static Link home() {
      return to("Go to your home page", "work");
    }
  }

  /** Returns its line in a list of several matters. */
  public String summary() {
    return essential.isEmpty() ? subject : subject + ". " + essential;
  }

  /** Returns a copy with another paragraph before the link. */
  MailItem withOpening(String paragraph) {
    List<String> all = Stream.concat(opening.stream(), Stream.of(paragraph)).toList();
    return new MailItem(kind, subject, all, link, closing, essential, due);
  }

  /** Returns a copy that still says this when it is only a line in a list. */
  MailItem withEssential(String text) {
    return new MailItem(kind, subject, opening, link, closing, text, due);
  }

  MailItem asReminder() {
    return new MailItem(kind, "Reminder: " + subject, opening, link, closing, essential, due);
  }

  /** Returns a copy that asks for the declarations that the link will lead to first. */
  MailItem withDeclarationFirst() {
    return withOpening("You will be asked to declare any interests before you can see the case.");
  }

  /** Returns a copy for a risk, audit or report, which must not be called a case. */
  MailItem aboutMatter(String reference) {
    UnaryOperator<String> reword =
        text ->
            text.replaceAll("[Cc]ase (?=" + Pattern.quote(reference) + ")", "")
                .replaceAll("(Open the|access to this|complete in this) case\\b", "$1 record");
    return new MailItem(
        kind,
        subject,
        opening.stream().map(reword).toList(),
        new Link(reword.apply(link.text()), link.path()),
        closing.stream().map(reword).toList(),
        essential,
        due);
  }
}
