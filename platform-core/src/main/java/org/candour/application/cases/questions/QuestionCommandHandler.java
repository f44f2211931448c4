package org.candour.application.cases.questions;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.cases.CaseViewBuilder;
import org.candour.application.cases.files.HeldFile;
import org.candour.application.common.command.QuestionCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.ReadableProtections;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.files.FileRepository;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.TextInput;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.QuestionEvent;
import org.candour.domain.journal.QuestionEvent.QuestionAsked;
import org.candour.domain.journal.QuestionEvent.QuestionReplied;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.rule.Reason;
import org.candour.engine.access.AgencySearches;
import org.candour.engine.assessment.AgencyQuestion;
import org.candour.engine.assessment.QuestionAskers;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.protections.RestrictedWords;

/** Carries out the commands on a case's questions, within a transaction. */
record QuestionCommandHandler(CommandContext context, RequestContext.OpenedCase opened) {
  /**
   * Appends a command's entries, and returns the case as it then is.
   *
   * @param files those of a reply's uploads that are still held
   */
  RequestContext.OpenedCase execute(QuestionCommand command, List<HeldFile> files) {
    CaseQuestions questions =
        CaseQuestions.of(opened, new CaseViewBuilder(context.request()).ofCase(opened));
    if (command instanceof QuestionCommand.AskQuestion ask) {
      return append(asked(ask, questions));
    }
    if (command instanceof QuestionCommand.AskToSearchAgain search) {
      return append(asked(search, questions));
    }
    if (command instanceof QuestionCommand.ReplyToQuestion reply) {
      return reply(reply, require(questions, reply.question()), files);
    }
    if (command instanceof QuestionCommand.RestrictReply restrict) {
      AgencyQuestion question = require(questions, restrict.question());
      if (question.reply().isEmpty()) {
        throw RollbackException.refused(
            Reason.integrity("question", "This question has no reply to restrict."));
      }
      return append(List.of(restriction(question, question.replyFiles(), restrict.restricted())));
    }
    if (command instanceof QuestionCommand.ChaseQuestion chase) {
      QuestionAsked asked = require(questions, chase.question()).asked();
      return append(
          List.of(
              new QuestionEvent.QuestionChased(
                  asked.review(), asked.step(), asked.agency(), chase.question())));
    }
    if (command instanceof QuestionCommand.ChangeQuestionDate change) {
      QuestionAsked asked = require(questions, change.question()).asked();
      return append(
          List.of(
              new QuestionEvent.QuestionRedated(
                  asked.review(),
                  asked.step(),
                  asked.agency(),
                  change.question(),
                  change.dueOn())));
    }
    long id = ((QuestionCommand.WithdrawQuestion) command).question();
    QuestionAsked asked = require(questions, id).asked();
    return append(
        List.of(
            new QuestionEvent.QuestionWithdrawn(asked.review(), asked.step(), asked.agency(), id)));
  }

  private static AgencyQuestion require(CaseQuestions questions, long id) {
    return questions.find(id).orElseThrow(() -> RollbackException.notFound("question"));
  }

  private List<JournalEvent> asked(QuestionCommand.AskQuestion ask, CaseQuestions questions) {
    if (!questions.isAsker()) {
      throw RollbackException.refused(QuestionAskers.ONLY);
    }
    if (AgencyQuestion.hasEnded(opened.assessment())) {
      throw RollbackException.refused(AgencyQuestion.ENDED);
    }
    if (ask.agencies().isEmpty() || !questions.askable().keySet().containsAll(ask.agencies())) {
      throw RollbackException.refused(
          Reason.input(
              "agencies", "Select one or more agencies that have been asked for a return."));
    }
    refuseProtectedWords(ask.text());
    Map<String, Value> answers = Map.of(QuestionAsked.TEXT, text(ask.text()));
    QuestionEvent.Cause cause =
        questions.followsDeferral() ? QuestionEvent.Cause.DEFERRAL : QuestionEvent.Cause.PERSON;
    return toEach(ask.agencies(), questions, ask.dueOn(), cause, answers);
  }

  private List<JournalEvent> asked(
      QuestionCommand.AskToSearchAgain search, CaseQuestions questions) {
    if (!questions.manages()) {
      throw RollbackException.refused(QuestionAskers.ONLY);
    }
    if (AgencyQuestion.hasEnded(opened.assessment())) {
      throw RollbackException.refused(AgencyQuestion.ENDED);
    }
    if (search.agencies().isEmpty() || !questions.searchable().containsAll(search.agencies())) {
      throw RollbackException.refused(
          Reason.input("agencies", "Select one or more agencies that have sent a return."));
    }
    Optional<String> words = search.text().filter(text -> !text.isBlank());
    words.ifPresent(this::refuseProtectedWords);
    LocalDate usual =
        context.data().calendar().after(context.today(), AgencySearches.WORKING_DAYS_TO_REPLY);
    return toEach(
        search.agencies(),
        questions,
        search.dueOn().orElse(usual),
        QuestionEvent.Cause.SEARCH,
        words.map(typed -> Map.of(QuestionAsked.TEXT, text(typed))).orElse(Map.of()));
  }

  private static List<JournalEvent> toEach(
      Set<String> agencies,
      CaseQuestions questions,
      LocalDate dueOn,
      QuestionEvent.Cause cause,
      Map<String, Value> answers) {
    return questions.askable().entrySet().stream()
        .filter(agency -> agencies.contains(agency.getKey()))
        .<JournalEvent>map(
            agency ->
                new QuestionAsked(
                    agency.getValue().review(),
                    agency.getValue().step(),
                    agency.getKey(),
                    dueOn,
                    cause,
                    answers))
        .toList();
  }

  /**
   * The agency would be shown a marker in place of such words, so an author who can read their
   * source is asked to reword the question instead.
   */
  private void refuseProtectedWords(String text) {
    RestrictedWords words =
        new ReadableProtections(context.request(), context.person()).in(opened.row().id());
    if (!words.in(text).isEmpty()) {
      throw RollbackException.refused(
          Reason.input(
                  QuestionAsked.TEXT,
                  "This question quotes an answer that an agency has restricted, or gives an unsafe address.")
              .withRemedy("Ask it without those words."));
    }
  }

  /** The files, the reply and its restriction are one write, so that none is readable too soon. */
  private RequestContext.OpenedCase reply(
      QuestionCommand.ReplyToQuestion reply, AgencyQuestion question, List<HeldFile> files) {
    if (question.awaitsReply() && files.size() != reply.uploads().size()) {
      throw RollbackException.refused(
          Reason.input(
                  "uploads", "An uploaded file is no longer available. It is kept for one day.")
              .withRemedy("Upload it again."));
    }
    QuestionAsked asked = question.asked();
    long first = opened.journal().entries().size() + 1L;
    Set<Long> attached =
        LongStream.range(first, first + files.size()).boxed().collect(Collectors.toSet());
    List<JournalEvent> events = new ArrayList<>();
    for (HeldFile file : files) {
      events.add(
          new FileEvent.FileAttached(
              Optional.of(asked.review()),
              Optional.of(asked.step()),
              Optional.of(asked.agency()),
              file.stored(),
              file.answers(),
              Optional.empty()));
    }
    Map<String, Value> answers = new HashMap<>(Map.of(question.replyKey(), text(reply.text())));
    reply
        .givenBy()
        .filter(name -> !name.isBlank())
        .ifPresent(name -> answers.put(QuestionReplied.GIVEN_BY, text(name)));
    events.add(
        new QuestionReplied(
            asked.review(),
            asked.step(),
            asked.agency(),
            question.id(),
            attached,
            reply.holdsInformation(),
            answers));
    if (reply.restricted() && question.awaitsReply()) {
      events.add(restriction(question, attached, true));
    }
    RequestContext.OpenedCase after = append(events);
    FileRepository repository = context.repository(FileRepository.class);
    for (int index = 0; index < files.size(); index++) {
      if (!repository.attach(
          context.partnership(),
          files.get(index).stored().id(),
          opened.row().id(),
          first + index)) {
        throw RollbackException.notFound("file");
      }
    }
    return after;
  }

  /** A restriction replaces the return's last one, so it repeats whatever else is restricted. */
  private JournalEvent restriction(
      AgencyQuestion question, Set<Long> replyFiles, boolean restricted) {
    Set<String> keys = new HashSet<>();
    Set<Long> files = new HashSet<>();
    RestrictedContent.on(question, opened.journal().entries())
        .ifPresent(
            earlier -> {
              keys.addAll(earlier.questions());
              files.addAll(earlier.files());
            });
    if (restricted) {
      keys.add(question.replyKey());
      files.addAll(replyFiles);
    } else {
      keys.remove(question.replyKey());
      files.removeAll(replyFiles);
    }
    QuestionAsked asked = question.asked();
    return new ReturnEvent.ReturnRestricted(
        asked.review(), asked.step(), asked.agency(), keys, files);
  }

  private static Value text(String typed) {
    return new Value.Text(TextInput.strip(typed.replace("\r\n", "\n")));
  }

  private RequestContext.OpenedCase append(List<JournalEvent> events) {
    return new CaseCommandHandler(context).appendAndReload(opened, events);
  }
}
