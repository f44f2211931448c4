package org.candour.application.assurance.learning;

import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.matters.MatterView;
import org.candour.application.common.crypto.Secret;
import org.candour.application.common.request.Clocks;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.learning.SurveyRepository;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.application.messaging.mail.SurveyResultsNotifier;
import org.candour.domain.form.Field;
import org.candour.domain.form.TextInput;
import org.candour.domain.framework.Framework;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.learning.Course;
import org.candour.engine.learning.LearningJournal;

/** Shows a survey to the holder of a link, who is not signed in, and takes their one reply. */
public record SurveyService(Store store, ReferenceDataCache cache, InstantSource clock) {
  private static final int MAX_COMMENT_LENGTH = 2_000;

  /** What a link can do. */
  public enum Status {
    OPEN,
    /** The reply has just been stored. */
    RECEIVED,
    USED,
    /** The link has expired, or never existed. */
    CLOSED
  }

  /**
   * A survey as its recipient sees it. Unless it is open, it has no course or questions.
   *
   * @param errors why the reply was not stored
   */
  public record SurveyForm(
      Status status,
      String partnership,
      String course,
      List<Field> questions,
      List<Reason> errors) {
    static SurveyForm of(Status status, String partnership) {
      return new SurveyForm(status, partnership, "", List.of(), List.of());
    }
  }

  /** Opens a link. It changes nothing, because email programs also open links. */
  public SurveyForm open(String partnership, String secret) {
    return openOrReply(partnership, secret, Optional.empty());
  }

  /** Stores a reply: an option's id or a comment for each question, by id. */
  public SurveyForm reply(String partnership, String secret, Map<String, String> answers) {
    return openOrReply(partnership, secret, Optional.of(answers));
  }

  private SurveyForm openOrReply(String id, String secret, Optional<Map<String, String>> reply) {
    SurveyForm closed = SurveyForm.of(Status.CLOSED, "");
    PartnershipId partnership;
    try {
      partnership = new PartnershipId(id);
    } catch (IllegalArgumentException malformed) {
      return closed;
    }
    // Of two replies at once, one has a write conflict and is then told that the link is used.
    return Secret.of(secret)
        .flatMap(
            known ->
                store.inTransactionWithRetry(
                    tx ->
                        tx.repository(SurveyRepository.class)
                            .link(partnership, known.hash())
                            .flatMap(link -> useLink(partnership, tx, link, reply))))
        .orElse(closed);
  }

  private Optional<SurveyForm> useLink(
      PartnershipId partnership,
      Store.Tx tx,
      SurveyRepository.SurveyLink link,
      Optional<Map<String, String>> reply) {
    Instant now = Clocks.now(clock, partnership, tx);
    LocalDate today = LondonTime.dayOf(now);
    PartnershipData data = new PartnershipData(partnership, tx, cache, now);
    SurveyRepository.Survey survey = link.survey();
    LoadedCase loaded = data.cases().load(survey.caseId(), now);
    Course course = new LearningJournal(loaded.journal().entries()).course(survey.review());
    if (data.closed()
        || !now.isBefore(link.expires())
        || loaded.assessment().mistake().isPresent()
        || !course.recipients(survey.audience()).containsKey(link.recipient())) {
      return Optional.empty();
    }
    String name = data.history().on(today).map(Framework::name).orElse("");
    SurveyRepository repository = tx.repository(SurveyRepository.class);
    if (repository.replied(partnership, survey).contains(link.recipient())) {
      return Optional.of(SurveyForm.of(Status.USED, name));
    }
    List<Field> questions = course.questions(survey.audience(), data.history(), today);
    List<Reason> errors = reply.map(answers -> validate(questions, answers)).orElse(List.of());
    if (reply.isEmpty() || !errors.isEmpty()) {
      String title =
          MatterView.of(loaded.assessment(), loaded.journal().entries(), List.of())
              .map(MatterView::title)
              .orElse("");
      return Optional.of(new SurveyForm(Status.OPEN, name, title, questions, errors));
    }
    // An id's time is fixed, so that it does not show when the answer was given.
    repository.reply(
        partnership,
        survey,
        link.recipient(),
        reply.get().entrySet().stream()
            .filter(answer -> !answer.getValue().isBlank())
            .map(
                answer ->
                    new SurveyRepository.SurveyAnswer(
                        Ids.next(Instant.EPOCH),
                        answer.getKey(),
                        TextInput.multiline(answer.getValue())))
            .toList());
    // The outbox ignores a repeat, so the owner is told once.
    if (repository.replied(partnership, survey).size() >= Course.MIN_REPLIES) {
      SurveyResultsNotifier.enqueue(new MailEnqueuer(partnership, tx, data, now), survey, loaded);
    }
    return Optional.of(SurveyForm.of(Status.RECEIVED, name));
  }

  private static List<Reason> validate(List<Field> questions, Map<String, String> answers) {
    List<Reason> errors = new ArrayList<>();
    for (Field question : questions) {
      String answer = answers.getOrDefault(question.id(), "");
      if (question.options().isEmpty()) {
        if (TextInput.length(answer) > MAX_COMMENT_LENGTH) {
          errors.add(
              Reason.input(question.id(), "Your comment must be 2,000 characters or fewer."));
        }
      } else if (question.options().stream().noneMatch(option -> option.id().equals(answer))) {
        errors.add(Reason.input(question.id(), "Select an answer to “" + question.label() + "”"));
      }
    }
    if (!questions.stream().map(Field::id).toList().containsAll(answers.keySet())) {
      errors.add(Reason.input("answers", "Answer only the questions in this survey."));
    }
    return errors;
  }
}
