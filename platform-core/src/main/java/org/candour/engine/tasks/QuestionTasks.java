package org.candour.engine.tasks;

import java.util.List;
import java.util.Optional;
import org.candour.domain.pathway.Owner;
import org.candour.engine.assessment.AgencyQuestion;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;

/** Derives an agency's task of replying to each question. Nothing else waits for it. */
public final class QuestionTasks {
  /** Starts the step of such a task. No real step has an underscore in its id. */
  static final String STEP = "question_";

  private QuestionTasks() {}

  static List<Task> in(CaseFile caseFile, Assessment assessment) {
    return AgencyQuestion.in(caseFile.journal(), assessment).stream()
        .filter(question -> question.status().isOwed())
        .map(question -> task(question, caseFile))
        .toList();
  }

  /** Returns the business unit's tasks of replacing a contact who can no longer reply. */
  static List<Task> newContacts(CaseFile caseFile, Assessment assessment) {
    return AgencyQuestion.in(caseFile.journal(), assessment).stream()
        .filter(question -> question.status().isOwed())
        .flatMap(question -> newContact(question, caseFile, assessment).stream())
        .toList();
  }

  private static Optional<Task> newContact(
      AgencyQuestion question, CaseFile caseFile, Assessment assessment) {
    return AgencyReturn.find(
            assessment, question.asked().review(), question.asked().step(), question.agency())
        .flatMap(
            about ->
                new AgencyTasks(caseFile, assessment, about.review(), about.step())
                    .replaceContact(List.of(task(question, caseFile))));
  }

  /** Returns the task of replying, whether or not the reply is still owed. */
  public static Task task(AgencyQuestion question, CaseFile caseFile) {
    String agency =
        caseFile
            .frameworks()
            .version(question.entry().entry().metadata().framework())
            .map(framework -> framework.register().agencyName(question.agency()))
            .orElse(question.agency());
    return new Task(
        question.asked().review(),
        STEP + question.id(),
        Task.Kind.ANSWER_QUESTION,
        TaskOwner.of(new Owner.OfAgency(question.agency(), agency)),
        question.cause().isSearch() ? "Search your records again" : "Reply to a question",
        new Task.Timing(
            question.askedOn(), Optional.empty(), Optional.of(Task.Due.endOf(question.dueOn()))),
        Task.Rank.FIRST);
  }

  /** Returns the {@link Task#code} of replying to a question. */
  public static String codeOf(AgencyQuestion question) {
    return Task.code(
        question.asked().review(),
        STEP + question.id(),
        new Owner.OfAgency(question.agency(), "").code());
  }

  /** Returns the id of the question that a task is about; empty for any other kind of task. */
  public static Optional<Long> questionOf(Task task) {
    return task.kind() == Task.Kind.ANSWER_QUESTION
        ? Optional.of(Long.parseLong(task.step().substring(STEP.length())))
        : Optional.empty();
  }
}
