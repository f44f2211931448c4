package org.candour.engine.audit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.AuditEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.pathway.AuditQuestion;
import org.candour.domain.pathway.AuditRules;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/** The state of an audit, as far as the given entries show it. */
public final class Audit {
  private final AuditRules rules;
  private final Map<String, AuditSubject> subjects = new LinkedHashMap<>();
  private final Map<List<String>, Form> forms = new HashMap<>();
  private final Map<String, Form> moderations = new HashMap<>();
  private final List<UrgentConcern> concerns;
  private List<AuditQuestion> questions;
  private List<String> grades;
  private boolean sent;

  /** A set of answers that was sent or moderated, by question id. */
  public record Form(JournalEntry entry, Map<String, AuditAnswer> answers) {
    public AuditAnswer to(AuditQuestion question) {
      return answers.getOrDefault(question.id(), AuditAnswer.BLANK);
    }

    /** Like {@link #to}, but says if the answer has been erased. It must not fill in a form. */
    public AuditAnswer shown(AuditQuestion question) {
      // A moderation only ever answered the graded questions.
      boolean answered =
          entry.event() instanceof AuditEvent.AuditFormSent
              || question.kind() == AuditQuestion.Kind.GRADED;
      return isErased() && answered ? AuditAnswer.ERASED : to(question);
    }

    public boolean isErased() {
      return entry.event().answers().getOrDefault(AuditFields.ANSWERS, new Value.Nil()).open()
          instanceof Value.Erased;
    }

    /** Whether the agency holds no information on any question. */
    public boolean isNil() {
      return !answers.isEmpty()
          && answers.values().stream().allMatch(AuditAnswer::hasNoInformation);
    }
  }

  private Audit(AuditRules rules, AuditRules atOpening, Journal journal) {
    this.rules = rules;
    this.questions = atOpening.questions().stream().map(AuditRules.Standard::question).toList();
    this.grades = atOpening.grades();
    this.concerns = UrgentConcern.in(journal);
    journal.active().forEach(this::apply);
  }

  /**
   * Reads an audit; empty if the type is not one. It starts with the questions of the policy under
   * which it was opened, so a later version cannot change what the agencies were asked.
   */
  public static Optional<Audit> of(
      ReviewType type, FrameworkHistory frameworks, List<JournalEntry> journal) {
    return type.audit()
        .map(
            rules ->
                new Audit(
                    rules,
                    journal.stream()
                        .filter(entry -> entry.event() instanceof ReviewEvent.ReviewOpened)
                        .findFirst()
                        .flatMap(opening -> frameworks.version(opening.metadata().framework()))
                        .flatMap(framework -> framework.pathway(type.id()))
                        .flatMap(ReviewType::audit)
                        .orElse(rules),
                    Journal.of(journal)));
  }

  /** Whether a person leads audits of this type: the business unit and those who may open one. */
  public static boolean isLead(
      PersonId person, ReviewType type, Framework framework, Authority authority) {
    return authority.isBusinessUnit(person)
        || type.referral().by().stream()
            .anyMatch(
                owner ->
                    owner.isHeldBy(
                        person, authority.day(), authority.seats(framework, Facts.none())));
  }

  private void apply(KnownEntry known) {
    JournalEvent event = known.event();
    if (event instanceof AuditEvent.AuditQuestionsSet) {
      questions = AuditFields.questions(event);
      grades = AuditFields.grades(event);
    } else if (event instanceof AuditEvent.AuditSubjectRecorded recorded) {
      subjects.put(recorded.subject(), AuditSubject.of(recorded));
    } else if (event instanceof AuditEvent.AuditSubjectRemoved removed) {
      subjects.remove(removed.subject());
    } else if (event instanceof AuditEvent.AuditFormSent form) {
      forms.put(
          List.of(form.agency(), form.subject()),
          new Form(known.entry(), AuditFields.answers(event)));
    } else if (event instanceof AuditEvent.AuditModerated moderated) {
      moderations.put(moderated.agency(), new Form(known.entry(), AuditFields.answers(event)));
    }
    sent |= event instanceof AgencyEvent.AgenciesNamed || event instanceof AuditEvent.AuditFormSent;
  }

  public AuditRules rules() {
    return rules;
  }

  public List<AuditQuestion> questions() {
    return questions;
  }

  public List<AuditQuestion> gradedQuestions() {
    return questions.stream()
        .filter(question -> question.kind() == AuditQuestion.Kind.GRADED)
        .toList();
  }

  public List<String> grades() {
    return grades;
  }

  /** Whether any agency has been asked, after which the questions are frozen. */
  public boolean isSent() {
    return sent;
  }

  /** Returns the people whose files are audited, in the order in which they were added. */
  public List<AuditSubject> subjects() {
    return subjects.values().stream()
        .sorted(
            Comparator.<AuditSubject>comparingInt(subject -> subject.id().length())
                .thenComparing(AuditSubject::id))
        .toList();
  }

  /** Returns what each agency sends a form about: every subject, or itself. */
  public List<AuditSubject> topics() {
    return rules.hasSubjects()
        ? subjects()
        : List.of(new AuditSubject(AuditSubject.SELF, "", Optional.empty(), ""));
  }

  public Optional<AuditSubject> topic(String id) {
    return topics().stream().filter(subject -> subject.id().equals(id)).findFirst();
  }

  public Optional<Form> form(String agency, String subject) {
    return Optional.ofNullable(forms.get(List.of(agency, subject)));
  }

  /** Returns the topics on which an agency has not sent a form. */
  public List<AuditSubject> unanswered(String agency) {
    return topics().stream().filter(subject -> form(agency, subject.id()).isEmpty()).toList();
  }

  /** Returns the moderation of an organisation's latest form, unless that form has been erased. */
  public Optional<Form> moderation(String agency) {
    Optional<Form> latest = form(agency, AuditSubject.SELF);
    long formSent = latest.map(form -> form.entry().sequence()).orElse(0L);
    return Optional.ofNullable(moderations.get(agency))
        .filter(moderation -> moderation.entry().sequence() > formSent)
        .filter(moderation -> latest.filter(Form::isErased).isEmpty());
  }

  public List<UrgentConcern> concerns() {
    return concerns;
  }

  public Optional<UrgentConcern> concern(long sequence) {
    return concerns.stream().filter(concern -> concern.sequence() == sequence).findFirst();
  }

  /** Says what must be added before the audit can be sent; empty if it is ready. */
  public List<String> missing() {
    List<String> missing = new ArrayList<>();
    if (topics().isEmpty()) {
      missing.add("Add at least one subject before you send the audit.");
    }
    if (questions.isEmpty()) {
      missing.add("Add at least one question before you send the audit.");
    }
    return missing;
  }
}
