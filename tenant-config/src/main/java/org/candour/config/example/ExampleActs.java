package org.candour.config.example;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.candour.criteria.Value;
import org.candour.engine.ruling.Ruling;
import org.candour.form.Ask;
import org.candour.journal.Happening;
import org.candour.journal.Sitting;
import org.candour.pathway.Owner;
import org.candour.pathway.ReviewType;
import org.candour.pathway.Step;
import org.candour.pathway.TimeLimit;
import org.candour.tenancy.PersonId;
import org.candour.time.On;

/** Runs an example's actions one at a time, each by default as a person who owns it. */
record ExampleActs(ExampleRun run, Example example) {

  /** Runs one action and returns the engine's response. */
  EngineReply play(Deed deed) {
    run.passTo(deed.at());
    Act act = deed.act();
    if (act instanceof Act.Refer it) {
      return refer(deed, it);
    }
    if (act instanceof Act.Say it) {
      return say(deed, run.team(), new Happening.FactsRecorded(it.facts()));
    }
    if (act instanceof Act.Involve it) {
      return say(deed, run.team(), new Happening.AgenciesNamed(review(deed), it.agencies()));
    }
    if (act instanceof Act.Appoint it) {
      return EngineReply.of(run.appoint(it.appointment(), it.declared(), deed.why()));
    }
    if (act instanceof Act.Meet it) {
      return new Meetings(run).meet(it, new org.candour.criteria.Facts(example.facts()));
    }
    if (act instanceof Act.Hold it) {
      run.practise(it.meetings());
      return EngineReply.nothing();
    }
    if (act instanceof Act.Fulfil it) {
      run.fulfil(it.done());
      return EngineReply.nothing();
    }
    if (act instanceof Act.Occur it) {
      run.came(it.occasion(), it.on().orElseGet(run::today));
      return EngineReply.nothing();
    }
    if (act instanceof Act.Access it) {
      return new AccessWords(it).of(this, deed);
    }
    return act instanceof Act.Look ? EngineReply.nothing() : onStep(deed, act);
  }

  private EngineReply onStep(Deed deed, Act act) {
    if (act instanceof Act.Do it) {
      return done(deed, it);
    }
    if (act instanceof Act.Decide it) {
      return decide(deed, it);
    }
    if (act instanceof Act.Endorse it) {
      Step step = step(deed, it.step());
      return told(
          deed,
          step.owner(),
          new Happening.EndorsementGiven(
              review(deed), it.step(), it.outcome(), filled(step, it.outcome(), it.answers())));
    }
    if (act instanceof Act.Reach it) {
      new Reaching(this, deed, it).reach();
      return EngineReply.nothing();
    }
    return others(deed, act);
  }

  private EngineReply others(Deed deed, Act act) {
    if (act instanceof Act.Plan it) {
      return say(deed, run.team(), plan(deed, it));
    }
    if (act instanceof Act.Extend it) {
      Step step = step(deed, it.step());
      return extender(step, it.rule())
          .map(owner -> told(deed, owner, extended(deed, step, it)))
          .orElseGet(() -> say(deed, run.team(), extended(deed, step, it)));
    }
    return new Disputing(this, deed).play(act);
  }

  private Happening extended(Deed deed, Step step, Act.Extend it) {
    return new Happening.Extended(
        review(deed, step),
        it.step(),
        it.rule(),
        it.until(),
        Map.of("reason", new Value.Text("Invented.")));
  }

  /**
   * Submits an event as its owner. If the owner is a body and the only objection is that one member
   * cannot act for it, the business unit reports the event instead, unless the example names the
   * actor.
   */
  private EngineReply told(Deed deed, Owner whose, Happening what) {
    String one = deed.by().orElseGet(() -> run.holderOf(whose));
    Ruling ruling = run.says(deed, one, List.of(what));
    boolean alone =
        deed.by().isEmpty()
            && whose instanceof Owner.OfBody
            && ruling instanceof Ruling.Refused refused
            && refused.reasons().stream()
                .allMatch(reason -> reason.field().equals(Optional.of("attendance")));
    return alone ? EngineReply.of(run.reports(deed, run.team(), what)) : EngineReply.of(ruling);
  }

  /** A step and its owner. */
  record Owed(String step, Optional<Owner> by) {}

  /**
   * Submits an event at a meeting if the owner is a body and the example lists the attendees;
   * otherwise as a person who owns it.
   */
  EngineReply atMeeting(
      Deed deed,
      Optional<Act.Meeting> meeting,
      Owed owed,
      Function<Optional<Sitting>, Happening> what) {
    return meeting.isPresent() && owed.by().orElse(null) instanceof Owner.OfBody body
        ? new Meetings(run)
            .hold(
                deed,
                new Meetings.Item(review(deed), owed.step(), body.body()),
                meeting.get(),
                sitting -> what.apply(Optional.of(sitting)))
        : say(
            deed, owed.by().map(run::holderOf).orElseGet(run::team), what.apply(Optional.empty()));
  }

  /** Plans a body's decision for a meeting, and any other step for a date. */
  private Happening plan(Deed deed, Act.Plan it) {
    Step step = step(deed, it.step());
    On on = new On(it.on());
    Optional<Owner> decides =
        step instanceof Step.Decision
            ? run.step(type(deed), it.step()).takenBy(run.facts())
            : Optional.empty();
    return decides.orElse(null) instanceof Owner.OfBody body
        ? new Happening.SittingPlanned(
            review(deed), it.step(), body.body(), "planned", "planned", on, Map.of())
        : new Happening.DayPlanned(review(deed, step), it.step(), on);
  }

  private EngineReply refer(Deed deed, Act.Refer it) {
    ReviewType type =
        Optional.ofNullable(run.framework().reviews().get(it.type()))
            .orElseThrow(() -> new Cannot("There is no such review."));
    List<Happening> what = new ArrayList<>();
    if (!run.opened()) {
      what.add(new Happening.CaseOpened("EX-2026-0001"));
      what.add(new Happening.FactsRecorded(example.facts()));
    }
    String by = deed.by().orElseGet(() -> referrer(type));
    String agency =
        it.agency()
            .or(() -> run.agencyOf(by))
            .orElseGet(() -> run.framework().agencies().keySet().iterator().next());
    org.candour.criteria.Facts facts =
        run.opened() ? run.facts() : new org.candour.criteria.Facts(example.facts());
    what.add(
        new Happening.ReviewOpened(
            run.review(it.type()),
            it.type(),
            agency,
            new AssumedAnswers(facts, run.today()).of(type.referral().asks(), "", it.answers())));
    return say(deed, by, what);
  }

  private String referrer(ReviewType type) {
    return type.referral().by().stream().findFirst().map(run::holderOf).orElse(run.team());
  }

  private EngineReply done(Deed deed, Act.Do it) {
    Step step = step(deed, it.step());
    boolean each = step.owner() instanceof Owner.ByAgency;
    Optional<String> agency =
        each && it.agency().isEmpty() ? deed.by().flatMap(run::agencyOf) : it.agency();
    Optional<String> answer = it.answer().or(() -> firstAnswer(step));
    return say(
        deed,
        agency.orElseGet(() -> run.holderOf(step.owner())),
        new Happening.StepDone(
            review(deed, step),
            it.step(),
            agency,
            answer,
            filled(step, answer.orElse(""), it.answers()),
            writer(step)));
  }

  /** Names a colleague as the author of a return that must be approved before it is sent. */
  private static Optional<PersonId> writer(Step step) {
    return step instanceof Step.Obligation duty && duty.agreedFirst()
        ? Optional.of(new PersonId("colleague"))
        : Optional.empty();
  }

  private static Optional<String> firstAnswer(Step step) {
    return step instanceof Step.Obligation duty
        ? duty.answers().stream().map(org.candour.form.Option::id).findFirst()
        : Optional.empty();
  }

  private EngineReply decide(Deed deed, Act.Decide it) {
    Step step = step(deed, it.step());
    Map<String, Value> answers = filled(step, it.option(), it.answers());
    return atMeeting(
        deed,
        it.meeting(),
        new Owed(it.step(), Optional.of(step.owner())),
        sitting ->
            new Happening.DecisionMade(
                review(deed), it.step(), it.option(), answers, sitting, Optional.empty()));
  }

  private Optional<Owner> extender(Step step, String rule) {
    return step.limits().stream()
        .filter(limit -> limit.rule().id().value().equals(rule))
        .flatMap(limit -> limit.extension().stream())
        .map(TimeLimit.Extension::by)
        .flatMap(List::stream)
        .findFirst();
  }

  /** Looks up a step in the current framework, from which it may have been removed. */
  Step step(Deed deed, String id) {
    return ofCase(id)
        .or(
            () ->
                Optional.ofNullable(run.framework().reviews().get(type(deed)))
                    .flatMap(type -> type.step(id)))
        .orElseThrow(() -> new Cannot("There is no step “" + id + "”."));
  }

  String type(Deed deed) {
    return deed.review()
        .or(example::review)
        .orElseThrow(() -> new Cannot("The example does not say which review it is about."));
  }

  String review(Deed deed) {
    return run.review(type(deed));
  }

  /** Returns the id of the step's review, or the case's own marker for a case duty. */
  private String review(Deed deed, Step step) {
    return ofCase(step.id()).isPresent() ? ReviewType.OF_CASE : review(deed);
  }

  private Optional<Step> ofCase(String step) {
    return run.framework().ofCase().flatMap(itself -> itself.step(step));
  }

  Map<String, Value> filled(Step step, String option, Act.Answers answers) {
    List<Ask> asks = step.asks();
    Map<String, Value> all = new AssumedAnswers(run.facts(), run.today()).of(asks, option, answers);
    Set<String> asked = new HashSet<>();
    asks.forEach(ask -> asked.add(ask.field().id()));
    all.keySet().retainAll(asked);
    return all;
  }

  EngineReply say(Deed deed, String otherwise, Happening what) {
    return say(deed, otherwise, List.of(what));
  }

  private EngineReply say(Deed deed, String otherwise, List<Happening> what) {
    Ruling ruling = run.says(deed, deed.by().orElse(otherwise), what);
    return EngineReply.of(ruling);
  }
}
