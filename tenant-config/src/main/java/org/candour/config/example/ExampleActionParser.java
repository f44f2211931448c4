package org.candour.config.example;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.parser.KeywordSet;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.form.Option;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.EndorsementOutcome;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.engine.contacts.ContactFields;

/** Parses one action in an example. The key that is present determines the kind of action. */
record ExampleActionParser(ExampleParseContext readers, Optional<String> defaultReview) {
  private static final Map<String, Ballot> BALLOTS =
      Map.of("in favour", Ballot.AYE, "against", Ballot.NO);
  private static final Map<String, ExampleCommand.Part> PARTS =
      Map.of(
          "in the room", new ExampleCommand.Part(Optional.empty(), MeetingMode.IN_ROOM),
          "remote", new ExampleCommand.Part(Optional.empty(), MeetingMode.REMOTE),
          "deputy",
              new ExampleCommand.Part(Optional.of(AttendanceClass.DEPUTY), MeetingMode.IN_ROOM),
          "invited",
              new ExampleCommand.Part(Optional.of(AttendanceClass.INVITEE), MeetingMode.IN_ROOM),
          "in attendance",
              new ExampleCommand.Part(
                  Optional.of(AttendanceClass.IN_ATTENDANCE), MeetingMode.IN_ROOM),
          "presenting",
              new ExampleCommand.Part(Optional.of(AttendanceClass.PRESENTER), MeetingMode.IN_ROOM));

  private static final KeywordSet<ExampleLists.Item> ITEMS = items();
  private static final KeywordSet<Integer> POSITIONS =
      new KeywordSet<>(1).and("first", 1).and("second", 2).and("third", 3);
  private static final KeywordSet<String> OUTCOMES =
      new KeywordSet<>(ContactFields.DONE)
          .and("done", ContactFields.DONE)
          .and("declined", "declined")
          .and("could not be reached", "not-reached")
          .and("decided not to", ContactFields.NOT_ATTEMPTED);

  private static KeywordSet<ExampleLists.Item> items() {
    KeywordSet<ExampleLists.Item> items = new KeywordSet<>(ExampleLists.Item.ACTION);
    for (ExampleLists.Item item : ExampleLists.Item.values()) {
      items = items.and(item.keyword(), item);
    }
    return items;
  }

  ExampleAction parse(YamlSection section) {
    Optional<String> review =
        readers.optionalReference(
            section, "review", "review", readers.framework().reviews().keySet());
    return new ExampleAction(
        section.location(),
        readers.moment(section, "at"),
        section.optionalString("by"),
        readers.time(section, "happened", ExampleDateParser::when),
        section.optionalString("why"),
        review,
        act(section, review.or(() -> defaultReview)),
        new NonReviewActionParser(readers).days(section, "office closed"));
  }

  private ExampleCommand act(YamlSection section, Optional<String> review) {
    if (section.has("refer")) {
      return refer(section);
    }
    if (section.has("facts")) {
      return new ExampleCommand.Say(readers.values(section, "facts", readers.framework().facts()));
    }
    if (section.has("involve")) {
      return new ExampleCommand.Involve(
          readers.set(section, "involve", "agency", readers.framework().agencies().keySet()));
    }
    if (section.has("appoint")) {
      return new ExampleCommand.Appoint(
          new ExampleAppointmentParser(readers).of(section.text("appoint"), section),
          readers.values(section, "answers", readers.framework().appointmentQuestions()));
    }
    if (section.has("meet")) {
      String body = readers.requiredReference(section, "meet", "body", bodies());
      return new ExampleCommand.Meet(body, meeting(section));
    }
    return ofStep(section, review);
  }

  private ExampleCommand ofStep(YamlSection section, Optional<String> review) {
    if (section.has("do")) {
      Optional<Step> step = step(section, "do", review);
      boolean sendsReport =
          readers
              .review(review)
              .flatMap(ReviewType::report)
              .filter(report -> report.sentAt().contains(id(step)))
              .isPresent();
      return new ExampleCommand.Do(
          id(step),
          readers.optionalReference(section, "answer", "answer", answers(step)),
          readers.optionalReference(
              section, "agency", "agency", readers.framework().agencies().keySet()),
          answers(section, questions(step), sendsReport));
    }
    if (section.has("decide")) {
      Optional<Step> step = step(section, "decide", review);
      return new ExampleCommand.Decide(
          id(step),
          readers.requiredReference(section, "option", "option", options(step)),
          optionalMeeting(section),
          answers(section, questions(step)));
    }
    if (section.has("endorse")) {
      Optional<Step> step = step(section, "endorse", review);
      return new ExampleCommand.Endorse(
          id(step),
          readers.requiredReference(section, "outcome", "outcome", outcomes(step)),
          optionalMeeting(section),
          answers(section, questions(step)));
    }
    return others(section, review);
  }

  private ExampleCommand others(YamlSection section, Optional<String> review) {
    if (section.has("settle")) {
      Optional<Step> step = step(section, "settle", review);
      return new ExampleCommand.Settle(
          id(step),
          readers.requiredReference(section, "option", "option", options(step)),
          optionalMeeting(section),
          answers(section, questions(step)));
    }
    if (section.has("escalate")) {
      return new ExampleCommand.Escalate(
          id(step(section, "escalate", review)),
          section.optionalString("rung"),
          optionalMeeting(section));
    }
    if (section.has("add")) {
      return new ExampleCommand.Add(
          section.texts("add").stream()
              .map(text -> ITEMS.of(Optional.of(text), readers.frameworkErrors()))
              .toList());
    }
    if (section.has("contact")) {
      return new ExampleCommand.ContactOne(
          id(step(section, "contact", review)),
          POSITIONS.of(section.optionalText("with"), readers.frameworkErrors()),
          OUTCOMES.of(section.optionalText("result"), readers.frameworkErrors()),
          section.optionalString("note"));
    }
    if (section.has("disagree")) {
      return new ExampleCommand.Disagree(id(step(section, "disagree", review)));
    }
    if (section.has("extend")) {
      Optional<Step> step = step(section, "extend", review);
      return new ExampleCommand.Extend(
          id(step),
          readers.requiredReference(section, "limit", "rule", readers.framework().rules().keySet()),
          readers.day(section, "until"));
    }
    if (section.has("plan")) {
      return new ExampleCommand.Plan(
          id(step(section, "plan", review)), readers.day(section, "for"));
    }
    if (section.has("reach")) {
      return new ExampleCommand.Reach(
          id(step(section, "reach", review)), readers.texts(section, "taking"));
    }
    return DocumentActions.parse(readers, section, review)
        .or(() -> ReportActions.parse(readers, section, review))
        .or(() -> CommissionActions.parse(readers, section, review))
        .orElseGet(() -> new NonReviewActionParser(readers).parse(section));
  }

  private ExampleCommand refer(YamlSection section) {
    String type =
        readers.requiredReference(
            section, "refer", "review", readers.framework().reviews().keySet());
    List<PathwayQuestion> questions =
        readers
            .review(Optional.of(type))
            .map(ReviewType::referral)
            .map(ReviewType.Referral::questions)
            .orElse(List.of());
    return new ExampleCommand.Refer(
        type,
        readers.optionalReference(
            section, "agency", "agency", readers.framework().agencies().keySet()),
        answers(section, questions));
  }

  private ExampleCommand.Answers answers(YamlSection section, List<PathwayQuestion> questions) {
    return answers(section, questions, false);
  }

  private ExampleCommand.Answers answers(
      YamlSection section, List<PathwayQuestion> questions, boolean sendsReport) {
    Set<String> omissible = new LinkedHashSet<>(ExampleParseContext.fields(questions).keySet());
    if (sendsReport) {
      omissible.add(ReportActions.THE_REPORT);
    }
    return new ExampleCommand.Answers(
        readers.values(section, "answers", ExampleParseContext.fields(questions)),
        readers.set(section, "without", "question", omissible));
  }

  private Optional<ExampleCommand.Meeting> optionalMeeting(YamlSection section) {
    return section.has("present") ? Optional.of(meeting(section)) : Optional.empty();
  }

  private ExampleCommand.Meeting meeting(YamlSection section) {
    return new ExampleCommand.Meeting(
        present(section),
        readers.set(section, "against"),
        readers.set(section, "abstains"),
        readers.set(section, "silent"),
        readers.set(section, "interests"),
        section.optionalString("chair"),
        section.optionalString("business"),
        section.flag("votes", false),
        casting(section));
  }

  /** Parses the chair's casting vote. */
  private Optional<Ballot> casting(YamlSection section) {
    Optional<YamlNode.Text> text = section.optionalText("casting vote");
    Optional<Ballot> ballot = text.map(YamlNode.Text::text).map(BALLOTS::get);
    text.filter(t -> ballot.isEmpty())
        .ifPresent(
            t ->
                readers
                    .frameworkErrors()
                    .add(
                        t.location(),
                        Kind.NOT_ONE_OF,
                        t.text(),
                        String.join(", ", new TreeSet<>(BALLOTS.keySet())),
                        readers.frameworkErrors().nearest(t.text(), BALLOTS.keySet())));
    return ballot;
  }

  private Map<String, ExampleCommand.Part> present(YamlSection section) {
    Map<String, ExampleCommand.Part> present = new LinkedHashMap<>();
    Optional<YamlNode> node = section.required("present");
    if (node.isPresent() && node.get() instanceof YamlNode.Keys keys) {
      keys.entries()
          .forEach((personName, entry) -> present.put(personName, part(section, entry.value())));
    } else {
      readers
          .set(section, "present")
          .forEach(
              personName ->
                  present.put(
                      personName, new ExampleCommand.Part(Optional.empty(), MeetingMode.IN_ROOM)));
    }
    return present;
  }

  private ExampleCommand.Part part(YamlSection section, YamlNode node) {
    Optional<YamlNode.Text> text = section.text(node);
    ExampleCommand.Part part = text.map(YamlNode.Text::text).map(PARTS::get).orElse(null);
    if (part == null) {
      text.ifPresent(
          t ->
              readers
                  .frameworkErrors()
                  .add(
                      t.location(),
                      Kind.NOT_ONE_OF,
                      t.text(),
                      String.join(", ", PARTS.keySet()),
                      readers.frameworkErrors().nearest(t.text(), PARTS.keySet())));
      return new ExampleCommand.Part(Optional.empty(), MeetingMode.IN_ROOM);
    }
    return part;
  }

  private Set<String> bodies() {
    return readers.framework().bodies().keySet();
  }

  private Optional<Step> step(YamlSection section, String key, Optional<String> review) {
    Set<String> steps = new LinkedHashSet<>();
    readers.review(review).ifPresent(reviewType -> steps.addAll(reviewType.byId().keySet()));
    readers.framework().ofCase().ifPresent(reviewType -> steps.addAll(reviewType.byId().keySet()));
    String id = readers.requiredReference(section, key, "step", steps);
    return readers.step(review, id);
  }

  private static String id(Optional<Step> step) {
    return step.map(Step::id).orElse("");
  }

  private static List<PathwayQuestion> questions(Optional<Step> step) {
    return step.map(Step::questions).orElse(List.of());
  }

  private static List<String> answers(Optional<Step> step) {
    return step.filter(Step.Obligation.class::isInstance)
        .map(s -> ((Step.Obligation) s).answers().stream().map(Option::id).toList())
        .orElse(List.of());
  }

  private static List<String> options(Optional<Step> step) {
    return step.filter(Step.Decision.class::isInstance)
        .map(s -> ((Step.Decision) s).options().stream().map(DecisionOption::id).toList())
        .orElse(List.of());
  }

  private static List<String> outcomes(Optional<Step> step) {
    return step.filter(Step.Endorsement.class::isInstance)
        .map(s -> ((Step.Endorsement) s).outcomes().stream().map(EndorsementOutcome::id).toList())
        .orElse(List.of());
  }
}
