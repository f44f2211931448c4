package org.candour.web.cases.questions;

import java.time.Instant;
import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.questions.CaseQuestions;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.AgencyQuestion;
import org.candour.engine.tasks.QuestionTasks;
import org.candour.engine.text.FrameworkNames;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;
import org.candour.web.cases.CaseDates;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ChaseText;
import org.candour.web.cases.DueLabel;
import org.candour.web.cases.ReturnUrls;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;

/**
 * View model of a question and its reply.
 *
 * @param wasDue the due date of an overdue question; otherwise empty
 * @param asked who asked it and when
 * @param text the question, or why the reader does not have it
 * @param replied who replied and when; empty until there is a reply
 * @param reply the reply, or why the reader does not have it
 * @param files those of the reply that the reader can open
 */
public record QuestionCard(
    String agency,
    String href,
    DueLabel status,
    String wasDue,
    String asked,
    String text,
    String replied,
    String reply,
    boolean restricted,
    List<Link> files) {

  public static QuestionCard of(CaseQuestions questions, AgencyQuestion question) {
    CaseView view = questions.view();
    Instant now = view.assessment().about();
    boolean restricted = questions.isRestricted(question);
    String withheld =
        restricted ? "The agency has restricted this reply." : "You cannot read this reply.";
    return new QuestionCard(
        FrameworkNames.agency(view.framework(), question.agency()),
        ReturnUrls.question(view, question.id()),
        status(question, now),
        question.status() == AgencyQuestion.Status.LATE
            ? "Was due " + CaseDates.brief(question.dueOn(), LondonTime.dayOf(now))
            : "",
        asked(question, view),
        question.text().orElse("You cannot read this question."),
        question.reply().map(reply -> replied(question, reply, view)).orElse(""),
        question.reply().isEmpty() ? "" : question.wholeReply().orElse(withheld),
        restricted && question.replyText().isPresent(),
        files(view, question));
  }

  private static DueLabel status(AgencyQuestion question, Instant now) {
    return switch (question.status()) {
      case LATE, DUE -> DueLabel.of(LondonTime.endOf(question.dueOn()), now);
      case REPLIED -> DueLabel.done("Replied");
      case LAPSED -> DueLabel.plain("No reply");
      case WITHDRAWN -> DueLabel.plain("Withdrawn");
    };
  }

  private static String asked(AgencyQuestion question, CaseView view) {
    String cause =
        switch (question.cause()) {
          case PERSON, SEARCH -> "by " + author(question.entry(), view);
          case DEFERRAL -> "after a deferral";
          case CORRECTION -> "after a correction";
        };
    return "Asked "
        + cause
        + " on "
        + LondonTime.format(question.askedOn())
        + "."
        + question
            .missed()
            .map(
                day ->
                    " The agency missed the due date of "
                        + LondonTime.format(day)
                        + ", which was then changed to "
                        + LondonTime.format(question.dueOn())
                        + ".")
            .orElse("")
        + ChaseText.inCase(view, QuestionTasks.codeOf(question), question.status().isOwed())
            .map(chase -> " " + chase + ".")
            .orElse("");
  }

  private static String replied(AgencyQuestion question, KnownEntry reply, CaseView view) {
    return question
            .replyGivenBy()
            .map(name -> "Given by " + name + ". Recorded by ")
            .orElse("Sent by ")
        + author(reply, view)
        + " on "
        + LondonTime.format(reply.happened().day())
        + ".";
  }

  private static String author(KnownEntry known, CaseView view) {
    return PersonNames.nameOf(view.names(), known.entry().metadata().by().person());
  }

  private static List<Link> files(CaseView view, AgencyQuestion question) {
    if (question.replyFiles().isEmpty()) {
      return List.of();
    }
    return Journal.of(view.history())
        .active()
        .filter(known -> question.replyFiles().contains(known.sequence()))
        .map(KnownEntry::event)
        .filter(event -> !event.textOf(AttachedFile.NAME).isEmpty())
        .map(
            event ->
                Link.to(
                    event.textOf(AttachedFile.NAME),
                    CaseHeader.url(view)
                        + Urls.of("files", event.attachedFile().orElseThrow().id())))
        .toList();
  }
}
