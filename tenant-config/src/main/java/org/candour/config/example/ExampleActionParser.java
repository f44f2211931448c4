package org.candour.config.example;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.config.parser.KeywordSet;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.engine.contacts.ContactFields;

/** Parses one action in an example. The key that is present determines the kind of action. */
record ExampleActionParser(ExampleParseContext readers, Optional<String> defaultReview) {
  private static final KeywordSet<Optional<Ballot>> BALLOTS =
      new KeywordSet<>(Optional.<Ballot>empty())
          .and("against", Optional.of(Ballot.NO))
          .and("in favour", Optional.of(Ballot.AYE));
  private static final ExampleCommand.Part IN_ROOM =
      new ExampleCommand.Part(Optional.empty(), MeetingMode.IN_ROOM);
  private static final KeywordSet<ExampleCommand.Part> PARTS =
      new KeywordSet<>(IN_ROOM)
          .and("in the room", IN_ROOM)
          .and("remote", new ExampleCommand.Part(Optional.empty(), MeetingMode.REMOTE))
          .and("deputy", ExampleCommand.Part.inRoomAs(AttendanceClass.DEPUTY))
          .and("invited", ExampleCommand.Part.inRoomAs(AttendanceClass.INVITEE))
          .and("in attendance", ExampleCommand.Part.inRoomAs(AttendanceClass.IN_ATTENDANCE))
          .and("presenting", ExampleCommand.Part.inRoomAs(AttendanceClass.PRESENTER));

  private static final KeywordSet<ExampleLists.Item> ITEMS =
      KeywordSet.ofEnum(ExampleLists.Item.ACTION, ExampleLists.Item::keyword);
  private static final KeywordSet<Integer> POSITIONS =
      new KeywordSet<>(1).and("first", 1).and("second", 2).and("third", 3);
  private static final KeywordSet<String> OUTCOMES =
      new KeywordSet<>(ContactFields.DONE)
          .and("done", ContactFields.DONE)
          .and("declined", "declined")
          .and("could not be reached", "not-reached")
          .and("decided not to", ContactFields.NOT_ATTEMPTED);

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
          readers.optionalReference(
              section, "answer", "answer", outcomes(step, Step.Obligation.class)),
          readers.optionalReference(
              section, "agency", "agency", readers.framework().agencies().keySet()),
          answers(section, questions(step), sendsReport));
    }
    if (section.has("decide")) {
      Optional<Step> step = step(section, "decide", review);
      return new ExampleCommand.Decide(
          id(step),
          readers.requiredReference(
              section, "option", "option", outcomes(step, Step.Decision.class)),
          optionalMeeting(section),
          answers(section, questions(step)));
    }
    if (section.has("endorse")) {
      Optional<Step> step = step(section, "endorse", review);
      return new ExampleCommand.Endorse(
          id(step),
          readers.requiredReference(
              section, "outcome", "outcome", outcomes(step, Step.Endorsement.class)),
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
          readers.requiredReference(
              section, "option", "option", outcomes(step, Step.Decision.class)),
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
        BALLOTS.of(section.optionalText("casting vote"), readers.frameworkErrors()));
  }

  private Map<String, ExampleCommand.Part> present(YamlSection section) {
    Map<String, ExampleCommand.Part> present = new LinkedHashMap<>();
    Optional<YamlNode> node = section.required("present");
    if (node.isPresent() && node.get() instanceof YamlNode.Keys keys) {
      keys.entries()
          .forEach(
              (personName, entry) ->
                  present.put(
                      personName,
                      PARTS.of(section.text(entry.value()), readers.frameworkErrors())));
    } else {
      readers.set(section, "present").forEach(personName -> present.put(personName, IN_ROOM));
    }
    return present;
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

  private static List<String> outcomes(Optional<Step> step, Class<? extends Step> kind) {
    return step.filter(kind::isInstance).map(StepGraph::outcomeIds).orElse(List.of());
  }
}
