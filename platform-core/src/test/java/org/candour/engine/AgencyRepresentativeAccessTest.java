package org.candour.engine;

import static org.candour.engine.CaseScenario.assertMessages;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.body.Eligibility;
import org.candour.domain.body.Post;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.AccessEvent.ConflictDeclared;
import org.candour.domain.journal.AccessEvent.RepresentativeAdded;
import org.candour.domain.journal.AccessEvent.RepresentativeRemoved;
import org.candour.domain.journal.AgencyEvent.AgenciesNamed;
import org.candour.domain.journal.ReviewEvent.CaseOpened;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.access.AccessDecision;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Within an agency, only its representatives for a case have access")
class AgencyRepresentativeAccessTest {
  /** A second person who works for the health board and has no other role. */
  private static final PersonId AIDE = new PersonId("alma-reed");

  /** The police made the referral; the council, the police and health are asked for returns. */
  private static final CaseScenario ASKED =
      CaseScenario.referred().asked().appointing(works(AIDE, "icb"));

  private static final CaseScenario SET =
      ASKED.by(PeopleFixtures.MANAGER).does(contact(PeopleFixtures.CLERK, "icb"));

  private static Appointment works(PersonId person, String agency) {
    return PeopleFixtures.appointment(person, agency, new WorksFor(agency));
  }

  private static RepresentativeAdded contact(PersonId person, String agency) {
    return new RepresentativeAdded(agency, person, true);
  }

  private static RepresentativeAdded answers(PersonId person, String agency) {
    return new RepresentativeAdded(agency, person, false);
  }

  private static List<String> accessReasons(CaseScenario story, PersonId person) {
    return AccessEngine.checkAccess(story.caseFile(), story.assessment(), person)
        .accessReasons()
        .stream()
        .map(AccessDecision.AccessReason::message)
        .toList();
  }

  private static boolean hasAccess(CaseScenario story, PersonId person) {
    return !accessReasons(story, person).isEmpty();
  }

  @Test
  void the_referrer_has_access_but_their_colleagues_do_not() {
    CaseScenario referred = CaseScenario.referred().appointing(works(AIDE, "police"));
    assertEquals(
        List.of("Referred the case for Northshire Police"),
        accessReasons(referred, PeopleFixtures.OFFICER));
    assertFalse(hasAccess(referred, AIDE));
    assertFalse(hasAccess(referred, PeopleFixtures.COMMISSIONER));
  }

  @Test
  void a_referral_made_by_the_business_unit_gives_the_agency_no_access() {
    CaseScenario blank = CaseScenario.blank("Mon 2 Mar 2026 9:00");
    CaseScenario referred =
        blank
            .by(PeopleFixtures.MANAGER)
            .does(
                new CaseOpened("NS-1"),
                CaseScenario.fact("child", CaseScenario.yes()),
                CaseScenario.opened("rapid", "police"));
    assertFalse(hasAccess(referred, PeopleFixtures.OFFICER));
  }

  @Test
  void until_a_contact_is_set_its_members_of_the_body_that_decides_stand_in() {
    assertTrue(
        accessReasons(ASKED, PeopleFixtures.NURSE)
            .contains("Northshire ICB is involved in the case"));
    assertFalse(hasAccess(ASKED, PeopleFixtures.CLERK));
    assertFalse(
        hasAccess(ASKED, PeopleFixtures.CHIEF), "who has a post of the council, and no seat there");
  }

  @Test
  void or_all_of_its_people_where_it_has_no_member_there() {
    CaseScenario nobody = ASKED.without(PeopleFixtures.NURSE);
    assertTrue(hasAccess(nobody, PeopleFixtures.CLERK));
    assertTrue(hasAccess(nobody, AIDE));
    CaseScenario set = nobody.by(PeopleFixtures.MANAGER).does(contact(PeopleFixtures.CLERK, "icb"));
    assertEquals(List.of("Contact for Northshire ICB"), accessReasons(set, PeopleFixtures.CLERK));
    assertFalse(hasAccess(set, AIDE));
  }

  @Test
  void or_the_holder_of_the_contact_post_in_the_policy() {
    CaseScenario kept = CaseScenario.referredUnder(WITH_CONTACTS).asked();
    CaseScenario staffed =
        kept.appointing(
            works(AIDE, "icb"), PeopleFixtures.appointment(AIDE, "icb", new HoldsPost("contact")));
    assertTrue(hasAccess(staffed, AIDE));
    assertFalse(hasAccess(staffed, PeopleFixtures.CLERK));
    assertEquals(
        List.of("Review Panel has “What happens next”"),
        accessReasons(staffed, PeopleFixtures.NURSE),
        "a member of the panel, who does not stand in for the agency");
    assertEquals(
        1, staffed.by(PeopleFixtures.NURSE).isRefused(answers(PeopleFixtures.CLERK, "icb")).size());
    assertTrue(
        hasAccess(
            staffed.by(AIDE).does(answers(PeopleFixtures.CLERK, "icb")), PeopleFixtures.CLERK),
        "whoever stands in names others");
  }

  @Test
  void the_contact_adds_and_removes_the_other_representatives() {
    assertFalse(hasAccess(SET, AIDE));
    CaseScenario named = SET.by(PeopleFixtures.CLERK).does(answers(AIDE, "icb"));
    assertEquals(List.of("Representative of Northshire ICB"), accessReasons(named, AIDE));
    assertFalse(
        hasAccess(
            named.by(PeopleFixtures.CLERK).does(new RepresentativeRemoved("icb", AIDE)), AIDE));
    assertMessages(
        named.by(AIDE).isRefused(new RepresentativeRemoved("icb", AIDE)),
        "Representatives of Northshire ICB can only be changed by its contact for this"
            + " case or by the business unit.");
  }

  @Test
  void the_business_unit_can_replace_the_contact() {
    assertMessages(
        SET.by(PeopleFixtures.CLERK).isRefused(contact(AIDE, "icb")),
        "Only the business unit can set an agency’s contact.");
    assertMessages(
        SET.by(PeopleFixtures.CLERK)
            .isRefused(new RepresentativeRemoved("icb", PeopleFixtures.CLERK)),
        "Only the business unit can set an agency’s contact.");
    CaseScenario next = SET.by(PeopleFixtures.MANAGER).does(contact(AIDE, "icb"));
    assertEquals(List.of("Contact for Northshire ICB"), accessReasons(next, AIDE));
    assertEquals(
        List.of("Representative of Northshire ICB"), accessReasons(next, PeopleFixtures.CLERK));
  }

  @Test
  void a_person_from_another_agency_cannot_name_or_be_named() {
    assertMessages(
        SET.by(PeopleFixtures.CLERK).isRefused(answers(PeopleFixtures.OFFICER, "icb")),
        "That person has no role with Northshire ICB.");
    assertEquals(
        1,
        SET.by(PeopleFixtures.CLERK).isRefused(answers(PeopleFixtures.OFFICER, "police")).size());
    assertEquals(1, SET.by(PeopleFixtures.OFFICER).isRefused(answers(AIDE, "icb")).size());
    assertMessages(
        SET.by(PeopleFixtures.MANAGER).isRefused(contact(PeopleFixtures.SCRUTINEER, "council")),
        "That person has no role with Northshire Council.");
  }

  @Test
  void an_unknown_or_uninvolved_agency_cannot_have_a_representative() {
    assertEquals(1, SET.by(PeopleFixtures.MANAGER).isRefused(contact(AIDE, "fire")).size());
    assertMessages(
        SET.by(PeopleFixtures.MANAGER).isRefused(contact(PeopleFixtures.HEAD, "schools")),
        "Northshire Schools is not involved in this case.");
    CaseScenario named =
        SET.by(PeopleFixtures.MANAGER).does(new AgenciesNamed("r1", Set.of("schools")));
    assertTrue(
        hasAccess(
            named.by(PeopleFixtures.MANAGER).does(contact(PeopleFixtures.HEAD, "schools")),
            PeopleFixtures.HEAD));
  }

  @Test
  void a_conflicted_or_already_named_person_cannot_be_named() {
    CaseScenario excluded =
        SET.by(PeopleFixtures.MANAGER).does(new ConflictDeclared(AIDE, Map.of()));
    assertMessages(
        excluded.by(PeopleFixtures.CLERK).isRefused(answers(AIDE, "icb")),
        "That person has a conflict of interest in this case.");
    assertEquals(
        1, SET.by(PeopleFixtures.MANAGER).isRefused(contact(PeopleFixtures.CLERK, "icb")).size());
    assertEquals(
        1, SET.by(PeopleFixtures.MANAGER).isRefused(new RepresentativeRemoved("icb", AIDE)).size());
  }

  @Test
  void a_person_who_leaves_the_agency_loses_access_whatever_their_other_roles() {
    CaseScenario left =
        SET.without(PeopleFixtures.CLERK).appointing(works(PeopleFixtures.CLERK, "schools"));
    assertFalse(hasAccess(left, PeopleFixtures.CLERK));
  }

  /** The first version, with a contact required for every agency. */
  private static final Framework WITH_CONTACTS = withContacts(Northshire.FRAMEWORKS);

  private static Framework withContacts(FrameworkHistory frameworks) {
    Framework f = frameworks.versions().get(0);
    Map<String, Post> posts = new LinkedHashMap<>(f.posts());
    posts.put(
        "contact",
        new Post(
            "contact",
            "Single Point of Contact",
            Optional.empty(),
            Set.of(),
            true,
            Eligibility.unrestricted(),
            Optional.empty(),
            false));
    return RecordCopy.with(f, "structure.posts", posts);
  }
}
