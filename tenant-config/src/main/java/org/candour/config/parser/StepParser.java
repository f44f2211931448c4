package org.candour.config.parser;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.StatutoryReview;
import org.candour.domain.form.Option;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.form.Replacement;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.EndorsementOutcome;
import org.candour.domain.pathway.MeetingTask;
import org.candour.domain.pathway.OutcomeEffect;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGuard;
import org.candour.domain.pathway.StepLabels;
import org.candour.domain.pathway.StepMailSettings;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.rule.Rule;

/** Parses one step of a review: a duty, a decision or an endorsement. */
final class StepParser {
  private static final String NOT_SET = "not set";
  private static final String MET_BY = "met by";
  private static final String BY_BOOKING = "done by booking";
  private static final String BY_PAPERS = "done by sending papers";
  private static final String BY_MINUTES = "done by confirming minutes";
  private static final String BY_OPENING = "done by opening";
  private static final String AGREES = "a manager agrees first";

  private final FrameworkParseContext context;
  private final StepSymbolTable steps;
  private final StepLabelParser labels;
  private final Map<String, Set<String>> blind = new LinkedHashMap<>();
  private final Map<String, StepMailSettings> mails = new LinkedHashMap<>();

  StepParser(FrameworkParseContext context, StepSymbolTable steps, StepLabelParser labels) {
    this.labels = labels;
    this.context = context;
    this.steps = steps;
  }

  /** Returns, by step, the steps that are hidden from its owner. */
  Map<String, Set<String>> blind() {
    return blind;
  }

  /** Returns the step-specific email settings, by step. */
  Map<String, StepMailSettings> mails() {
    return mails;
  }

  Step step(YamlSection section) {
    Set<String> unseen =
        section.texts("blind to").stream().map(steps::check).collect(Collectors.toSet());
    if (!unseen.isEmpty()) {
      blind.put(section.id(), unseen);
    }
    if (section.has("decision")) {
      return decision(section);
    }
    return section.has("endorsement") ? endorsement(section) : reviewDuty(section);
  }

  /** Parses the decision after which a duty is no longer needed. */
  private Optional<String> neededUntil(YamlSection section) {
    return section.optionalText("needed until").map(steps::checkDecision);
  }

  private Step reviewDuty(YamlSection section) {
    return duty(section, neededUntil(section), true);
  }

  /** Parses a duty of the case itself, which has no decisions to refer to. */
  Step caseDuty(YamlSection section) {
    return duty(section, Optional.empty(), false);
  }

  private Step duty(YamlSection section, Optional<String> neededUntil, boolean inReview) {
    checkIdentity(section);
    List<Option> answers = new FieldParser(context).options(section, "answers");
    boolean byReferral = section.flag("done by referral", false);
    if (byReferral && !answers.isEmpty()) {
      section.reportError(Kind.NOT_TOGETHER, "done by referral", "answers");
    }
    notice(section);
    Common common =
        common(section, answers.stream().map(Option::id).collect(Collectors.toSet()), neededUntil);
    String name = section.text("duty");
    List<Owner> recipients =
        section.texts("tells").stream().map(new OwnerParser(context)::recipient).toList();
    Step.Obligation.Responses responses =
        new Step.Obligation.Responses(
            answers,
            involving(section, answers.stream().map(Option::id).collect(Collectors.toSet())),
            needsManagerApproval(section, common.owner()));
    Optional<String> doneOn = doneOn(section, byReferral);
    StepLabels stepLabels = labels.labels(section);
    Step.Obligation.Completion completion =
        new Step.Obligation.Completion(
            byReferral,
            doneOn,
            inReview ? publication(section, common) : Optional.empty(),
            inReview
                ? meetingTask(section, common.owner())
                    .or(() -> metByMeeting(section, common.owner()))
                : Optional.empty(),
            inReview ? section.optionalText("requests").map(steps::check) : Optional.empty(),
            inReview
                ? section
                    .optionalText("appoints")
                    .map(post -> context.names().check(SymbolKind.POST, post))
                : Optional.empty(),
            inReview ? section.optionalText("done with").map(steps::check) : Optional.empty(),
            inReview ? QuestionListParser.replacement(context, section) : Optional.empty(),
            inReview
                ? section.optionalText("same as").map(context.caseDuties()::check)
                : Optional.empty(),
            inReview ? opens(section, common.owner()) : Optional.empty(),
            inReview ? decidedAs(section) : Optional.empty());
    return new Step.Obligation(
        section.id(),
        name,
        common.rule(),
        common.guard(),
        common.limits(),
        common.owner(),
        common.questions(),
        responses,
        recipients,
        completion,
        stepLabels);
  }

  /**
   * Parses the work for a meeting that completes a duty. No kind can choose between answers or act
   * for an agency, and only sending papers can answer questions.
   */
  private Optional<MeetingTask> meetingTask(YamlSection section, Owner owner) {
    Optional<MeetingTask> booking = meetingTask(section, BY_BOOKING, MeetingTask.Kind.BOOKING);
    Optional<MeetingTask> minutes = meetingTask(section, BY_MINUTES, MeetingTask.Kind.MINUTES);
    Optional<MeetingTask> papers = meetingTask(section, BY_PAPERS, MeetingTask.Kind.PAPERS);
    if (booking.isEmpty() && minutes.isEmpty() && papers.isEmpty()) {
      return Optional.empty();
    }
    String key = BY_PAPERS;
    if (booking.isPresent()) {
      key = BY_BOOKING;
    } else if (minutes.isPresent()) {
      key = BY_MINUTES;
    }
    List<String> excluded =
        key.equals(BY_PAPERS)
            ? List.of("answers")
            : List.of("answers", "asks", "must contain", BY_PAPERS, BY_MINUTES);
    for (String other : excluded) {
      if (!other.equals(key) && section.peek(other)) {
        section.reportError(Kind.NOT_TOGETHER, key, other);
      }
    }
    if (owner instanceof Owner.ByAgency) {
      section.reportError(Kind.NOT_TOGETHER, key, "who: " + owner.name());
    }
    return booking.or(() -> minutes).or(() -> papers);
  }

  /** Parses the type of review whose opening completes a duty, which has no form of its own. */
  private Optional<String> opens(YamlSection section, Owner owner) {
    Optional<YamlNode.Text> type = section.optionalText(BY_OPENING);
    if (type.isPresent()) {
      Stream.of(
              "answers",
              "asks",
              "must contain",
              "done with",
              "every",
              "for each",
              "makes",
              PublicationParser.KEY)
          .filter(section::peek)
          .forEach(other -> section.reportError(Kind.NOT_TOGETHER, BY_OPENING, other));
      if (owner instanceof Owner.ByAgency) {
        section.reportError(Kind.NOT_TOGETHER, BY_OPENING, "who: " + owner.name());
      }
    }
    return type.map(id -> context.names().check(SymbolKind.REVIEW, id));
  }

  private static Optional<String> decidedAs(YamlSection section) {
    return section.optionalText("decided as").map(YamlNode.Text::text);
  }

  /** Parses "meeting", for a duty of a body, or "meeting of" and the id of a body. */
  private Optional<MeetingTask> metByMeeting(YamlSection section, Owner owner) {
    Optional<YamlNode.Text> given = section.optionalText(MET_BY);
    if (given.isEmpty()) {
      return Optional.empty();
    }
    String text = given.get().text();
    if (!text.matches("meeting( of \\S+)?")) {
      context.report(
          given.get().location(),
          Kind.BAD_VALUE,
          text,
          "“meeting”, or “meeting of” and the id of a group");
      return Optional.empty();
    }
    Optional<String> body =
        text.equals("meeting")
            ? Optional.of(owner)
                .filter(Owner.OfBody.class::isInstance)
                .map(of -> ((Owner.OfBody) of).body())
            : Optional.of(
                context
                    .names()
                    .check(
                        SymbolKind.BODY,
                        new YamlNode.Text(
                            given.get().location(), text.substring("meeting of ".length()))));
    if (body.isEmpty() || owner instanceof Owner.ByAgency) {
      section.reportError(Kind.NOT_TOGETHER, MET_BY + ": " + text, "who: " + owner.name());
    }
    if (section.peek("answers")) {
      section.reportError(Kind.NOT_TOGETHER, MET_BY, "answers");
    }
    return body.map(id -> new MeetingTask(MeetingTask.Kind.HELD, id));
  }

  private Optional<MeetingTask> meetingTask(
      YamlSection section, String key, MeetingTask.Kind kind) {
    return section
        .optionalText(key)
        .map(steps::checkDecision)
        .map(decision -> new MeetingTask(kind, decision));
  }

  /** Parses what a duty publishes. Agencies answer separately, so they cannot share a release. */
  private Optional<PublicationRules> publication(YamlSection section, Common common) {
    if (section.peek(PublicationParser.KEY) && common.owner() instanceof Owner.ByAgency) {
      section.reportError(
          Kind.NOT_TOGETHER, PublicationParser.KEY, "who: " + common.owner().name());
    }
    return section.subsection(
        PublicationParser.KEY, new PublicationParser(context, common.rule())::rules);
  }

  /** Parses the fact that says when a duty completed by the referral was done. */
  private Optional<String> doneOn(YamlSection section, boolean byReferral) {
    Optional<YamlNode.Text> fact = section.optionalText("done on");
    if (fact.isPresent() && !byReferral) {
      section.reportError(Kind.MISSING, "done by referral");
    }
    return fact.map(id -> context.names().check(SymbolKind.FACT, id));
  }

  /** Parses the text of the notification email, which requires recipients under {@code tells}. */
  private void notice(YamlSection section) {
    Optional<String> message = section.optionalString("notice says");
    if (message.isPresent()) {
      mails.put(section.id(), new StepMailSettings(Optional.empty(), message));
      if (!section.peek("tells")) {
        section.reportError(Kind.MISSING, "tells");
      }
    }
  }

  /**
   * Parses whether a manager must approve first, which is valid only for a step answered by each
   * agency.
   */
  private static boolean needsManagerApproval(YamlSection section, Owner owner) {
    boolean asked = section.flag(AGREES, false);
    if (asked && !(owner instanceof Owner.ByAgency)) {
      section.reportError(Kind.NOT_TOGETHER, AGREES, "who: " + owner.name());
    }
    return asked;
  }

  /** Parses the answers that mark an agency as involved. */
  private Set<String> involving(YamlSection section, Set<String> answers) {
    List<YamlNode.Text> listed = section.texts("involves");
    listed.stream()
        .filter(answer -> !answers.contains(answer.text()))
        .forEach(answer -> context.names().reportUnresolved("answer", answer, answers));
    return listed.stream().map(YamlNode.Text::text).collect(Collectors.toSet());
  }

  private Step decision(YamlSection section) {
    checkIdentity(section);
    Map<String, DecisionOption> options = section.entries("options", this::choice);
    Common common = common(section, options.keySet(), Optional.empty());
    if (options.isEmpty()) {
      section.reportError(Kind.MISSING, "options");
    }
    return new Step.Decision(
        section.id(),
        section.text("decision"),
        common.rule(),
        common.guard(),
        common.limits(),
        common.owner(),
        common.questions(),
        List.copyOf(options.values()),
        escalationPath(section),
        section.flag("recommends", false),
        section.optionalString("business"),
        businessWhen(section),
        withoutMeeting(section, common.owner()),
        labels.labels(section));
  }

  private static boolean withoutMeeting(YamlSection section, Owner owner) {
    boolean allowed = section.flag("without a meeting", false);
    if (allowed && !(owner instanceof Owner.OfBody)) {
      section.reportError(Kind.NOT_TOGETHER, "without a meeting", "who: " + owner.name());
    }
    return allowed;
  }

  /** Parses the condition under which the decision counts as its kind of business. */
  private Optional<Criterion> businessWhen(YamlSection section) {
    if (section.peek("business when") && !section.peek("business")) {
      section.reportError(Kind.MISSING, "business");
    }
    return new CriterionParser(context).parseOptional(section, "business when");
  }

  /** Parses the escalation path. The key is required, even if its value is "not set". */
  private Optional<String> escalationPath(YamlSection section) {
    return section
        .requiredText("if they disagree")
        .filter(text -> !text.text().equals(NOT_SET))
        .map(text -> context.names().check(SymbolKind.LADDER, text));
  }

  private DecisionOption choice(YamlNode node) {
    if (node instanceof YamlNode.Text text) {
      String id = text.location().path().substring(text.location().path().lastIndexOf('.') + 1);
      return new DecisionOption(
          id,
          text.text(),
          Optional.empty(),
          Optional.empty(),
          Set.of(),
          Optional.empty(),
          OutcomeEffect.none());
    }
    return YamlSection.read(node, context.frameworkErrors(), this::option);
  }

  private DecisionOption option(YamlSection section) {
    String name = section.text("name");
    Optional<Criterion> when = new CriterionParser(context).parseOptional(section, "when");
    Optional<Rule> rule = context.rules().optionalRule(section);
    Set<String> concepts =
        section.texts("counts as").stream().map(YamlNode.Text::text).collect(Collectors.toSet());
    Optional<StatutoryReview> leadsTo =
        section
            .optionalText("leads to")
            .map(
                text ->
                    KeywordSet.STATUTORY_REVIEWS.of(Optional.of(text), context.frameworkErrors()));
    return new DecisionOption(
        section.id(),
        name,
        when,
        rule,
        concepts,
        leadsTo,
        optionEffect(section),
        section.optionalString("called").filter(called -> !called.isBlank()),
        leadsTo.or(
            () ->
                UndeclaredMeanings.ofOutcome(name)
                    .filter(kind -> concepts.contains(DecisionOption.STATUTORY))));
  }

  private OutcomeEffect optionEffect(YamlSection section) {
    OutcomeEffect effect = sequel(section);
    List<String> unlessDone = section.texts("unless done").stream().map(steps::check).toList();
    if (!effect.closes() && !unlessDone.isEmpty()) {
      section.reportError(Kind.NOT_TOGETHER, "unless done", "closes: no");
    }
    return new OutcomeEffect(effect.reopens(), effect.closes(), unlessDone);
  }

  private OutcomeEffect sequel(YamlSection section) {
    return new OutcomeEffect(
        section.texts("reopens").stream().map(steps::check).collect(Collectors.toSet()),
        section.flag("closes", false));
  }

  private Step endorsement(YamlSection section) {
    checkIdentity(section);
    String decision = section.optionalString("on").orElse("");
    Map<String, EndorsementOutcome> outcomes =
        section.subsections("outcomes", outcome -> outcome(outcome, decision));
    Common common = common(section, outcomes.keySet(), Optional.empty());
    return new Step.Endorsement(
        section.id(),
        section.text("endorsement"),
        common.rule(),
        common.guard(),
        common.limits(),
        common.owner(),
        common.questions(),
        section.requiredText("on").map(steps::check).orElse(""),
        List.copyOf(outcomes.values()),
        KeywordSet.SILENCE.of(section.requiredText("silence means"), context.frameworkErrors()),
        section
            .optionalText("returns")
            .map(text -> KeywordSet.TIMES.of(Optional.of(text), context.frameworkErrors())),
        withoutMeeting(section, common.owner()),
        labels.labels(section));
  }

  private EndorsementOutcome outcome(YamlSection section, String decision) {
    Optional<String> instead =
        section.optionalText("decides instead").map(option -> steps.checkOutcome(decision, option));
    if (instead.isPresent()
        && section.node("then").orElse(null) instanceof YamlNode.Text then
        && then.text().equals("goes back")) {
      section.reportError(Kind.NOT_TOGETHER, "decides instead", "then: goes back");
    }
    boolean restStands = section.flag("the rest stands", false);
    if (restStands
        && section.node("then").orElse(null) instanceof YamlNode.Text then
        && then.text().equals("goes on")) {
      section.reportError(Kind.NOT_TOGETHER, "the rest stands", "then: goes on");
    }
    boolean reconsidered = section.flag("may be reconsidered", false);
    if (reconsidered
        && section.node("then").orElse(null) instanceof YamlNode.Text then
        && then.text().equals("goes back")) {
      section.reportError(Kind.NOT_TOGETHER, "may be reconsidered", "then: goes back");
    }
    boolean amended = section.flag("needs a new version", false);
    if (amended
        && section.node("then").orElse(null) instanceof YamlNode.Text then
        && then.text().equals("goes back")) {
      section.reportError(Kind.NOT_TOGETHER, "needs a new version", "then: goes back");
    }
    return new EndorsementOutcome(
        section.id(),
        section.text("name"),
        KeywordSet.EFFECTS.of(section.requiredText("then"), context.frameworkErrors()),
        sequel(section),
        section.texts("rules out").stream().map(YamlNode.Text::text).collect(Collectors.toSet()),
        instead,
        restStands,
        reconsidered,
        amended);
  }

  private void checkIdentity(YamlSection section) {
    context.names().checkIdFormat(section);
    section.optionalText("event");
  }

  private Common common(YamlSection section, Set<String> options, Optional<String> neededUntil) {
    Rule rule = context.rules().of(section);
    StepMailSettings stepMailSettings =
        new StepMailSettings(
            new RemindersParser(context).reminders(section),
            Optional.ofNullable(mails.get(section.id())).flatMap(StepMailSettings::notice));
    if (stepMailSettings.reminders().isPresent()) {
      mails.put(section.id(), stepMailSettings);
    }
    StepGuard guard = new GuardParser(context, steps).guard(section, neededUntil);
    return new Common(
        rule,
        guard,
        new TimeLimitParser(context, steps, section.id()).limits(section, rule),
        new OwnerParser(context).responsible(section),
        questions(section, rule, options).stream()
            .map(
                question ->
                    guard.items().replaces(question)
                        ? question.replacedBy(Replacement.RECORD)
                        : question)
            .toList());
  }

  /** Returns the step's questions, followed by its {@code must contain} confirmations. */
  private List<PathwayQuestion> questions(YamlSection section, Rule rule, Set<String> options) {
    List<PathwayQuestion> all =
        new ArrayList<>(new QuestionListParser(context).questions(section, options));
    section
        .entries("must contain", node -> new RequiredContentParser(context, rule).ask(node))
        .values()
        .forEach(
            question -> {
              if (all.stream()
                  .anyMatch(other -> other.field().id().equals(question.field().id()))) {
                section.reportError(
                    Kind.NAME_TWICE, question.field().id(), "a question", "what it must contain");
              }
              all.add(question);
            });
    return all;
  }

  /** The properties shared by every kind of step. */
  private record Common(
      Rule rule,
      StepGuard guard,
      List<TimeLimit> limits,
      Owner owner,
      List<PathwayQuestion> questions) {}
}
