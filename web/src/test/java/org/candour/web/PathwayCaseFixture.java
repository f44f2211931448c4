package org.candour.web;

import static org.candour.web.CasePageFixture.policy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.Caller;
import org.candour.config.calendar.BankHolidays;
import org.candour.domain.body.Actor;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.engine.AccessEngine;
import org.candour.engine.Engine;
import org.candour.engine.access.VisibleCase;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.PlanProposals;
import org.candour.engine.family.Family;
import org.candour.engine.participants.AssignedTask;
import org.candour.engine.tasks.VisibleTask;
import org.candour.engine.validation.Proposal;
import org.candour.engine.validation.Ruling;

/**
 * Test fixture: a case of a fictional partnership whose review has an escalation, an early end,
 * forbidden steps and hidden steps.
 */
public final class PathwayCaseFixture {
  private static final String TEXT =
      """
      partnership: eastshire
      name: Eastshire
      version: 1
      in force from: 2026-01-01
      changes: First version.
      documents: { Scheme: Eastshire Scheme }
      calendar: { bank holidays: england-and-wales, day of receipt: day 0 }
      tags: { business-unit: the business unit }
      agencies: { council: { name: Eastshire Council } }
      posts:
        manager: { name: Manager, agency: council, is: business-unit }
        director: { name: Director, agency: council }
        chief: { name: Chief Executive, agency: council }
      ladders:
        up: { name: Up, rule: ES-1, rungs: [{ who: director, within: 5 working days }, { who: chief }] }
      case duties:
        told: { duty: Family told of the case, who: manager, rule: ES-1, within: 2 working days, of: referral, even when closed: yes }
      reviews:
        review:
          name: Review
          concept: rapid review
          rule: ES-1
          says: A case is reviewed.
          cites: Scheme, Review
          level: refuse
          referral: { rule: ES-1 }
          prohibits: { family: { name: The family takes part, rule: ES-1, steps: family } }
          steps:
            decide:
              decision: What is done
              who: manager
              rule: ES-1
              options: { full: { name: A full review, counts as: review }, none: { name: Nothing more, closes: yes } }
              if they disagree: up
            one: { duty: The Director's view, who: director, rule: ES-1, blind to: other }
            other: { duty: The Chief Executive's view, who: chief, rule: ES-1, blind to: one }
            family: { duty: Family invited, who: manager, rule: ES-1 }
      """;

  private static final Instant NOW = Instant.parse("2026-03-02T10:00:00Z");

  private final Framework framework = policy(TEXT);
  private final List<JournalEntry> journal = new ArrayList<>();

  /** Creates a newly referred case. */
  public PathwayCaseFixture() {
    does(
        "manager",
        new ReviewEvent.CaseOpened("ES-2026-0001"),
        new ReviewEvent.ReviewOpened("review-1", "review", "council", Map.of()));
  }

  /** Records the events as the holder of this post. */
  public PathwayCaseFixture does(String post, JournalEvent... events) {
    Proposal proposal =
        new Proposal(
            List.of(events),
            new AtInstant(NOW),
            NOW,
            new Actor(new PersonId(post), post),
            EntryBasis.ACT,
            Optional.empty());
    Ruling ruling = Engine.validate(caseFile(), proposal);
    if (ruling instanceof Ruling.Refused refused) {
      throw new AssertionError(refused.reasons().toString());
    }
    journal.addAll(((Ruling.Admitted) ruling).entries());
    return this;
  }

  private CaseFile caseFile() {
    List<Appointment> held =
        framework.posts().keySet().stream()
            .map(
                post ->
                    new Appointment(
                        new PersonId(post),
                        "council",
                        new HoldsPost(post),
                        framework.inForceFrom(),
                        Optional.empty()))
            .toList();
    return new CaseFile(
        JournalSubject.ofCase("case"),
        journal,
        new FrameworkHistory(List.of(framework)),
        BankHolidays.of("england-and-wales"),
        new Appointments(held));
  }

  /** Returns the case as the holder of this post sees it. */
  public CaseView view(String post) {
    VisibleCase visible =
        AccessEngine.visibleTo(caseFile(), Engine.assess(caseFile(), NOW, NOW), new PersonId(post));
    return new CaseView(
        caller(post),
        "case",
        "ES-2026-0001",
        "Case ES-2026-0001",
        framework,
        new FrameworkHistory(List.of(framework)),
        visible.assessment(),
        visible.journal(),
        List.of(),
        Map.of(),
        List.of(),
        Family.of(visible.journal(), visible.assessment().knownAt())
            .withFacts(visible.assessment().facts(), framework),
        new CaseView.Restrictions(
            visible.hiddenSteps(),
            List.of(),
            Set.of(),
            List.of(),
            Set.of(),
            PlanProposals.UsedNumbers.NONE),
        new CaseView.Permissions(
            List.copyOf(AssignedTask.all(visible.assessment())),
            List.of(),
            Set.of(),
            new CaseView.AccessManagement(false, 0),
            VisibleTask.in(
                caseFile(), Engine.assess(caseFile(), NOW, NOW), visible, new PersonId(post)),
            List.of()),
        "tag");
  }

  /** Returns the holder of this post as a caller. */
  public Caller caller(String post) {
    return new Caller(
        new TenantUser(framework.partnership(), new PersonId(post)),
        post,
        List.of(post),
        Set.of("council"),
        post.equals("manager"),
        false,
        framework);
  }
}
