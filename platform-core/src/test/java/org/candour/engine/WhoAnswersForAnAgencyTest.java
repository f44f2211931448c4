package org.candour.engine;

import static org.candour.engine.Dates.day;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.body.Eligibility;
import org.candour.body.Post;
import org.candour.body.appointment.Appointment;
import org.candour.body.appointment.Appointments;
import org.candour.body.appointment.HoldsPost;
import org.candour.body.appointment.WorksFor;
import org.candour.engine.access.AccessGrounds;
import org.candour.engine.progress.CaseFile;
import org.candour.framework.Framework;
import org.candour.framework.History;
import org.candour.journal.Happening.AgenciesNamed;
import org.candour.journal.Happening.CaseOpened;
import org.candour.journal.Happening.ConflictDeclared;
import org.candour.journal.Happening.TakesPart;
import org.candour.journal.Happening.TakesPartNoLonger;
import org.candour.tenancy.PersonId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Within an agency, only its representatives for a case have access")
class WhoAnswersForAnAgencyTest {
  /** A second person who works for the health board and has no other role. */
  private static final PersonId AIDE = new PersonId("alma-reed");

  /** The police made the referral; the council, the police and health are asked for returns. */
  private static final Story ASKED = with(Story.referred().asked(), works(AIDE, "icb"));

  private static final Story SET = ASKED.by(People.MANAGER).does(contact(People.CLERK, "icb"));

  private static Appointment works(PersonId person, String agency) {
    return new Appointment(
        person, agency, new WorksFor(agency), day("Mon 1 Jan 2024"), Optional.empty());
  }

  private static Story with(Story story, Appointment... more) {
    List<Appointment> all = new ArrayList<>(story.caseFile().appointments().all());
    all.addAll(List.of(more));
    return holding(story, all);
  }

  private static Story without(Story story, PersonId person) {
    return holding(
        story,
        story.caseFile().appointments().all().stream()
            .filter(a -> !a.person().equals(person))
            .toList());
  }

  private static Story holding(Story story, List<Appointment> all) {
    CaseFile its = story.caseFile();
    return new Story(
        new CaseFile(
            its.subject(), its.journal(), its.frameworks(), its.calendar(), new Appointments(all)),
        story.now(),
        story.why());
  }

  private static TakesPart contact(PersonId person, String agency) {
    return new TakesPart(agency, person, true);
  }

  private static TakesPart answers(PersonId person, String agency) {
    return new TakesPart(agency, person, false);
  }

  private static List<String> grounds(Story story, PersonId person) {
    return Engine.opens(story.caseFile(), story.stands(), person).grounds().stream()
        .map(AccessGrounds.Ground::says)
        .toList();
  }

  private static boolean opens(Story story, PersonId person) {
    return !grounds(story, person).isEmpty();
  }

  @Test
  void and_for_whoever_referred_it_but_for_nobody_else_of_that_agency() {
    Story referred = with(Story.referred(), works(AIDE, "police"));
    assertEquals(
        List.of("Referred the case for Northshire Police"), grounds(referred, People.OFFICER));
    assertFalse(opens(referred, AIDE));
    assertFalse(opens(referred, People.COMMISSIONER));
  }

  @Test
  void and_for_nobody_by_a_referral_that_the_business_unit_made_for_it() {
    Story blank = Story.blank("Mon 2 Mar 2026 9:00");
    Story referred =
        blank
            .by(People.MANAGER)
            .does(
                new CaseOpened("NS-1"),
                Story.fact("child", Story.yes()),
                Story.opened("rapid", "police"));
    assertFalse(opens(referred, People.OFFICER));
  }

  @Test
  void until_a_contact_is_set_its_members_of_the_body_that_decides_stand_in() {
    assertTrue(grounds(ASKED, People.NURSE).contains("Northshire ICB is involved in the case"));
    assertFalse(opens(ASKED, People.CLERK));
    assertFalse(opens(ASKED, People.CHIEF), "who has a post of the council, and no seat there");
  }

  @Test
  void or_all_of_its_people_where_it_has_no_member_there() {
    Story nobody = without(ASKED, People.NURSE);
    assertTrue(opens(nobody, People.CLERK));
    assertTrue(opens(nobody, AIDE));
    Story set = nobody.by(People.MANAGER).does(contact(People.CLERK, "icb"));
    assertEquals(List.of("Contact of Northshire ICB"), grounds(set, People.CLERK));
    assertFalse(opens(set, AIDE));
  }

  @Test
  void or_whoever_holds_the_contact_post_of_its_policy() {
    Story kept = Story.referred(Story.blank(WITH_CONTACTS, "Mon 2 Mar 2026 9:00"), false).asked();
    Story staffed = with(kept, works(AIDE, "icb"), holds(AIDE, "icb", "contact"));
    assertTrue(opens(staffed, AIDE));
    assertFalse(opens(staffed, People.CLERK));
    assertEquals(
        List.of("Review Panel has “What happens next”"),
        grounds(staffed, People.NURSE),
        "a member of the panel, who does not stand in for the agency");
    assertEquals(1, staffed.by(People.NURSE).isRefused(answers(People.CLERK, "icb")).size());
    assertTrue(
        opens(staffed.by(AIDE).does(answers(People.CLERK, "icb")), People.CLERK),
        "whoever stands in names others");
  }

  private static Appointment holds(PersonId person, String agency, String post) {
    return new Appointment(
        person, agency, new HoldsPost(post), day("Mon 1 Jan 2024"), Optional.empty());
  }

  @Test
  void the_contact_names_the_others_and_ends_it() {
    assertFalse(opens(SET, AIDE));
    Story named = SET.by(People.CLERK).does(answers(AIDE, "icb"));
    assertEquals(List.of("Answers for Northshire ICB"), grounds(named, AIDE));
    assertFalse(opens(named.by(People.CLERK).does(new TakesPartNoLonger("icb", AIDE)), AIDE));
    assertEquals(
        List.of(
            "Who answers for Northshire ICB in this case is said by its contact there, or by the"
                + " business unit."),
        Story.says(named.by(AIDE).isRefused(new TakesPartNoLonger("icb", AIDE))));
  }

  @Test
  void and_is_followed_by_another_whom_the_business_unit_sets() {
    assertEquals(
        List.of("The contact of an agency is set by the business unit."),
        Story.says(SET.by(People.CLERK).isRefused(contact(AIDE, "icb"))));
    assertEquals(
        List.of("The contact of an agency is set by the business unit."),
        Story.says(SET.by(People.CLERK).isRefused(new TakesPartNoLonger("icb", People.CLERK))));
    Story next = SET.by(People.MANAGER).does(contact(AIDE, "icb"));
    assertEquals(List.of("Contact of Northshire ICB"), grounds(next, AIDE));
    assertEquals(List.of("Answers for Northshire ICB"), grounds(next, People.CLERK));
  }

  @Test
  void nobody_of_another_agency_is_named_nor_by_one() {
    assertEquals(
        List.of("That person holds nothing for Northshire ICB."),
        Story.says(SET.by(People.CLERK).isRefused(answers(People.OFFICER, "icb"))));
    assertEquals(1, SET.by(People.CLERK).isRefused(answers(People.OFFICER, "police")).size());
    assertEquals(1, SET.by(People.OFFICER).isRefused(answers(AIDE, "icb")).size());
    assertEquals(
        List.of("That person holds nothing for Northshire Council."),
        Story.says(SET.by(People.MANAGER).isRefused(contact(People.SCRUTINEER, "council"))));
  }

  @Test
  void nor_for_one_that_is_not_there_or_has_nothing_to_do_with_the_case() {
    assertEquals(1, SET.by(People.MANAGER).isRefused(contact(AIDE, "fire")).size());
    assertEquals(
        List.of("Northshire Schools has nothing to do with this case."),
        Story.says(SET.by(People.MANAGER).isRefused(contact(People.HEAD, "schools"))));
    Story named = SET.by(People.MANAGER).does(new AgenciesNamed("r1", Set.of("schools")));
    assertTrue(opens(named.by(People.MANAGER).does(contact(People.HEAD, "schools")), People.HEAD));
  }

  @Test
  void nor_somebody_with_a_conflict_of_interest_or_who_is_named_already() {
    Story excluded = SET.by(People.MANAGER).does(new ConflictDeclared(AIDE, Map.of()));
    assertEquals(
        List.of("That person has a conflict of interest in this case."),
        Story.says(excluded.by(People.CLERK).isRefused(answers(AIDE, "icb"))));
    assertEquals(1, SET.by(People.MANAGER).isRefused(contact(People.CLERK, "icb")).size());
    assertEquals(1, SET.by(People.MANAGER).isRefused(new TakesPartNoLonger("icb", AIDE)).size());
  }

  @Test
  void and_closes_for_somebody_who_leaves_it_whatever_else_they_hold() {
    Story left = with(without(SET, People.CLERK), works(People.CLERK, "schools"));
    assertFalse(opens(left, People.CLERK));
  }

  /** The first version, with a contact required for every agency. */
  private static final Framework WITH_CONTACTS = withContacts(Northshire.FRAMEWORKS);

  private static Framework withContacts(History frameworks) {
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
            Eligibility.open(),
            Optional.empty()));
    return new Framework(
        f.partnership(),
        f.name(),
        f.version(),
        f.inForceFrom(),
        f.changes(),
        f.counting(),
        f.assumedCounting(),
        f.bankHolidays(),
        f.words(),
        f.agencies(),
        posts,
        f.bodies(),
        f.facts(),
        f.reviews(),
        f.ladders(),
        f.rules(),
        f.appointmentAsks(),
        f.duties(),
        f.occasions(),
        f.papers(),
        f.tags(),
        f.beside(),
        f.ofCase(),
        f.access());
  }
}
