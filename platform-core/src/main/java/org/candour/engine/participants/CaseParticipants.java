package org.candour.engine.participants;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.body.Post;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AgencyEvent.AgenciesNamed;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent.DecisionScheduled;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.AgencyQuestion;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.EscalationPosition;
import org.candour.engine.assessment.MatterAnswers;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.ReviewRoles;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.validation.KnownEntry;

/**
 * Finds the participants in a case: the owners of every step that is or has been active, meaning
 * open, completed, dated, sent back or escalated. A step that is only waiting on a branch that may
 * never be taken involves no one yet.
 */
public record CaseParticipants(CaseFile caseFile, Assessment whole) {

  /**
   * One participant and one reason for their involvement.
   *
   * @param why a phrase to follow their name, such as a step name or "referred the case"
   * @param by the kind of involvement
   * @param review the review it belongs to, or the case itself
   * @param framework the version that the review uses
   */
  public record Involvement(
      Owner owner, String why, InvolvementKind by, ReviewStatus review, Framework framework) {
    /** Returns the reason as a phrase to follow the name of an agency or body. */
    public String message() {
      return by == InvolvementKind.STEP
              || by == InvolvementKind.REVIEWING
              || by == InvolvementKind.MORE_TIME
          ? "has " + why
          : why;
    }

    /** Whether it makes its owner a full reader of the review. */
    public boolean readsReview() {
      return (by == InvolvementKind.REVIEWING || by == InvolvementKind.AGENDA)
          && !review.type().isOfCase();
    }

    /** Returns the reason preceded by an agency's name. */
    public String describe(String agency) {
      return framework.register().agencyName(agency) + " " + message();
    }
  }

  /** The kind of involvement. */
  public enum InvolvementKind {
    REFERRAL,
    /** Named as an involved agency. */
    NAME,
    AGENDA,
    /** An agenda item that only considers the signed-off report. */
    REPORT_ON_AGENDA,
    /** A task that needs only part of the review, or one that is not ready for its owner yet. */
    STEP,
    /** Deciding, endorsing, hearing an escalation of or writing the review. */
    REVIEWING,
    /**
     * The right to grant an extension. A chair holds it personally, so it does not involve the
     * body.
     */
    MORE_TIME
  }

  public Stream<Involvement> all() {
    return whole.all().stream()
        .flatMap(
            review ->
                caseFile
                    .frameworks()
                    .version(review.version())
                    .map(framework -> of(review, framework))
                    .orElse(Stream.empty()));
  }

  /** Returns the participating agencies, each with all its reasons. */
  public Map<String, List<Involvement>> agencies() {
    return all()
        .filter(concern -> concern.owner() instanceof Owner.OfAgency)
        .collect(
            Collectors.groupingBy(
                concern -> ((Owner.OfAgency) concern.owner()).agency(),
                TreeMap::new,
                Collectors.toList()));
  }

  private Stream<Involvement> of(ReviewStatus review, Framework framework) {
    List<JournalEvent> events = entries(review);
    Stream<Involvement> referred =
        Stream.of(review.agency())
            .filter(framework::knowsAgency)
            .map(a -> agency(a, "referred the case", InvolvementKind.REFERRAL, review, framework));
    Stream<Involvement> named =
        Stream.concat(
                ofKind(events, AgenciesNamed.class)
                    .flatMap(agenciesNamed -> agenciesNamed.agencies().stream().sorted()),
                selfDeclared(review, events))
            .map(
                a -> agency(a, "is involved in the case", InvolvementKind.NAME, review, framework));
    Stream<Involvement> sits =
        ofKind(events, DecisionScheduled.class)
            .map(
                planned ->
                    new Involvement(
                        new Owner.OfBody(planned.body(), planned.body()),
                        "has the case on an agenda",
                        review
                                .type()
                                .step(planned.step())
                                .filter(step -> onlyReceives(review, step))
                                .isPresent()
                            ? InvolvementKind.REPORT_ON_AGENDA
                            : InvolvementKind.AGENDA,
                        review,
                        framework));
    ReviewRoles roles = new ReviewRoles(caseFile, review);
    Stream<Involvement> reviewer =
        roles.post().filter(post -> roles.hasNamedReviewer()).stream()
            .map(post -> new Owner.HolderOf(post, framework.register().postName(post)))
            .map(
                post ->
                    new Involvement(
                        post,
                        "been appointed to this review",
                        InvolvementKind.REVIEWING,
                        review,
                        framework));
    return Stream.of(
            referred,
            named,
            questioned(review, framework),
            sits,
            reviewer,
            chairs(review, events, framework),
            commenters(review, framework),
            owners(review, events, framework),
            keepers(review, framework))
        .flatMap(Function.identity());
  }

  /** An agency that knew nothing has left the case, and a question brings it back. */
  private Stream<Involvement> questioned(ReviewStatus review, Framework framework) {
    return AgencyQuestion.in(caseFile.journal(), whole).stream()
        .filter(question -> question.asked().review().equals(review.review()))
        .filter(question -> question.status() != AgencyQuestion.Status.WITHDRAWN)
        .map(AgencyQuestion::agency)
        .distinct()
        .map(id -> agency(id, "been asked a question", InvolvementKind.STEP, review, framework));
  }

  /** Returns the agencies that answered that they are involved, which need not be named too. */
  private static Stream<String> selfDeclared(ReviewStatus review, List<JournalEvent> events) {
    return ofKind(events, StepDone.class)
        .filter(
            done ->
                review.type().step(done.step()).orElse(null) instanceof Step.Obligation duty
                    && done.answer().filter(duty.involving()::contains).isPresent())
        .flatMap(done -> done.agency().stream());
  }

  /** A matter is open from the start to the groups and roles that open it or take its steps. */
  private Stream<Involvement> keepers(ReviewStatus review, Framework framework) {
    ReviewType type = review.type();
    if (!type.isMatter()) {
      return Stream.empty();
    }
    Stream<Owner> group =
        new MatterAnswers(caseFile.journal(), whole.knownAt())
            .group().stream().map(body -> new Owner.OfBody(body, body));
    return Stream.of(type.referral().by().stream(), type.steps().stream().map(Step::owner), group)
        .flatMap(Function.identity())
        .map(
            owner ->
                owner instanceof Owner.ChairOf chair
                    ? new Owner.OfBody(chair.body(), chair.body())
                    : owner)
        .filter(owner -> owner instanceof Owner.OfBody || owner instanceof Owner.HolderOf)
        .map(
            owner ->
                new Involvement(
                    owner,
                    "a part in “" + type.name() + "”",
                    InvolvementKind.REVIEWING,
                    review,
                    framework));
  }

  private Stream<Involvement> chairs(
      ReviewStatus review, List<JournalEvent> events, Framework framework) {
    return new CaseChairs(review, framework, whole.facts(), LondonTime.dayOf(whole.about()))
        .posts(events)
        .map(post -> new Owner.HolderOf(post, framework.register().postName(post)))
        .map(
            post ->
                new Involvement(
                    post,
                    "chairs a meeting on the case",
                    InvolvementKind.AGENDA,
                    review,
                    framework));
  }

  private Stream<Involvement> commenters(ReviewStatus review, Framework framework) {
    if (caseFile.journal().stream().noneMatch(entry -> entry.event() instanceof CommentEvent)) {
      return Stream.empty();
    }
    return caseFile
        .journal()
        .asOf(whole.knownAt())
        .active(CommentEvent.DraftCirculated.class)
        // The report goes only to those who can already read it.
        .filter(round -> round.review().equals(review.review()) && !round.concernsReport())
        .flatMap(round -> round.bodies().stream())
        .map(
            body ->
                new Involvement(
                    new Owner.OfBody(body, body),
                    "a draft to comment on",
                    InvolvementKind.STEP,
                    review,
                    framework));
  }

  private static Involvement agency(
      String agency, String why, InvolvementKind by, ReviewStatus review, Framework framework) {
    Owner owner = new Owner.OfAgency(agency, framework.register().agencyName(agency));
    return new Involvement(owner, why, by, review, framework);
  }

  private static <H extends JournalEvent> Stream<H> ofKind(
      List<JournalEvent> events, Class<H> kind) {
    return events.stream().filter(kind::isInstance).map(kind::cast);
  }

  private List<JournalEvent> entries(ReviewStatus review) {
    return caseFile
        .journal()
        .asOf(whole.knownAt())
        .active()
        .map(KnownEntry::event)
        .filter(event -> ReviewJournalIndex.reviewOf(event).equals(Optional.of(review.review())))
        .toList();
  }

  /** Returns the participants by step ownership, extension rights and escalation. */
  private Stream<Involvement> owners(
      ReviewStatus review, List<JournalEvent> events, Framework framework) {
    Set<String> taken = new HashSet<>();
    events.forEach(event -> ReviewStepKey.from(event).ifPresent(key -> taken.add(key.step())));
    List<Involvement> all = new ArrayList<>();
    for (StepStatus status : review.steps()) {
      if (isActive(status) || taken.contains(status.step().id())) {
        all.addAll(owners(status, review, framework));
      }
    }
    return all.stream();
  }

  /** Whether a step has begun, or already has a deadline. */
  public static boolean isActive(StepStatus step) {
    return switch (step.state()) {
      case OPEN, MET, RETURNED, WITH_LADDER -> true;
      case WAITS -> !step.due().isEmpty() && step.due().stream().anyMatch(CaseParticipants::dated);
      case NOT_ASKED -> step.overtaken();
    };
  }

  /** A deadline may be running while the step still awaits another's decision or endorsement. */
  private static boolean hasReachedOwner(StepStatus step, ReviewStatus review) {
    return step.state() != StepStatus.State.WAITS
        || review.steps().stream()
            .filter(earlier -> !earlier.isDone() && !(earlier.step() instanceof Step.Obligation))
            .noneMatch(earlier -> review.type().precedes(earlier.step().id(), step.step().id()));
  }

  private static boolean dated(StepDeadline due) {
    return due.isOpen() && due.dueBefore().isPresent();
  }

  private List<Involvement> owners(StepStatus status, ReviewStatus review, Framework framework) {
    Step step = status.step();
    String why = "“" + step.name() + "”";
    List<Involvement> all = new ArrayList<>();
    InvolvementKind role =
        step.needsWholeReview() && !onlyReceives(review, step) && hasReachedOwner(status, review)
            ? InvolvementKind.REVIEWING
            : InvolvementKind.STEP;
    for (Owner by : expandTags(responsibleParty(status, review, framework), framework)) {
      all.add(new Involvement(by, why, role, review, framework));
    }
    namedRole(review, step)
        .ifPresent(by -> all.add(new Involvement(by, why, role, review, framework)));
    if (!status.isDone()) {
      List<Owner> grantors = step.limits().stream().flatMap(TimeLimit::grantors).toList();
      for (Owner by : expandTags(grantors, framework)) {
        all.add(
            new Involvement(
                by, "more time for " + why, InvolvementKind.MORE_TIME, review, framework));
      }
    }
    for (Owner by :
        expandTags(status.escalation().map(this::escalationOwners).orElse(List.of()), framework)) {
      all.add(
          new Involvement(
              by, "a disagreement on " + why, InvolvementKind.REVIEWING, review, framework));
    }
    return all;
  }

  /**
   * Returns the role that carries out a case duty for its agency, if a review's duty is the same as
   * that one and names such a role.
   */
  public Optional<Owner> namedRole(ReviewStatus pathway, Step duty) {
    if (!pathway.type().isOfCase()) {
      return Optional.empty();
    }
    return whole.reviews().stream()
        .flatMap(review -> review.type().steps().stream())
        .filter(step -> step.sameAs().filter(duty.id()::equals).isPresent())
        .map(Step::owner)
        .filter(
            role ->
                isWithin(
                    role,
                    duty.owner(),
                    caseFile.frameworks().version(pathway.version()).orElseThrow()))
        .findFirst();
  }

  private static boolean isWithin(Owner role, Owner agencies, Framework framework) {
    Optional<String> employer =
        role instanceof Owner.HolderOf holder
            ? Optional.ofNullable(framework.posts().get(holder.post())).flatMap(Post::agency)
            : Optional.empty();
    return expandTags(List.of(agencies), framework).stream()
        .anyMatch(
            owner ->
                owner instanceof Owner.OfAgency agency
                    && employer.equals(Optional.of(agency.agency())));
  }

  /**
   * If every agency is asked, each participates until it has answered. Those found to be involved
   * then stay as such.
   */
  private static List<Owner> responsibleParty(
      StepStatus status, ReviewStatus review, Framework framework) {
    return status.step().owner() instanceof Owner.EveryAgency every
        ? every.asked(status.agencies(), framework.register()).stream()
            .filter(agency -> !status.isDone() && !status.byAgency().containsKey(agency))
            .filter(
                agency ->
                    !status.step().letsAgenciesBeLeftOut() || status.agencies().contains(agency))
            .filter(agency -> mayBeAsked(agency, status.step(), review))
            .<Owner>map(agency -> new Owner.OfAgency(agency, every.name()))
            .toList()
        : List.of(status.step().owner());
  }

  /** If a step is put only to agencies that answered an earlier step, it involves no others. */
  private static boolean mayBeAsked(String agency, Step step, ReviewStatus review) {
    return step.guard().answered().isEmpty()
        || step.guard().answered().stream()
            .flatMap(how -> review.step(how.step()).stream())
            .anyMatch(earlier -> earlier.byAgency().containsKey(agency));
  }

  private static List<Owner> expandTags(List<Owner> owners, Framework framework) {
    List<Owner> expanded = new ArrayList<>();
    for (Owner owner : owners) {
      if (owner instanceof Owner.AgencyTagged tagged) {
        framework.agencies().values().stream()
            .filter(agency -> agency.tags().contains(tagged.tag()))
            .forEach(agency -> expanded.add(new Owner.OfAgency(agency.id(), agency.name())));
      } else {
        expanded.add(owner);
      }
    }
    return expanded;
  }

  /** Returns the owners of the current escalation level and of the levels already passed. */
  private List<Owner> escalationOwners(EscalationPosition position) {
    int reached =
        position
            .with(whole.facts())
            .map(EscalationPath.ReachedLevel::number)
            .orElse(position.from());
    return Stream.iterate(
            position.path().from(1, whole.facts()),
            Optional::isPresent,
            now ->
                now.flatMap(
                    reachedLevel -> position.path().from(reachedLevel.number() + 1, whole.facts())))
        .flatMap(Optional::stream)
        .filter(reachedLevel -> reachedLevel.number() <= reached)
        .flatMap(reachedLevel -> reachedLevel.owner().stream())
        .toList();
  }

  private static boolean onlyReceives(ReviewStatus review, Step step) {
    return ReviewDocument.receivedAt(review.type(), step).isPresent();
  }
}
