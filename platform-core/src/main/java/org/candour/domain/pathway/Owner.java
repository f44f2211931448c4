package org.candour.domain.pathway;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import org.candour.domain.body.Agency;
import org.candour.domain.body.Body;
import org.candour.domain.body.Chair;
import org.candour.domain.body.Register;
import org.candour.domain.body.SeatResolver;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.criteria.Facts;
import org.candour.domain.tenancy.PersonId;

/**
 * The party that owes a duty or may take a step. Rules refer to posts, tags and bodies; people hold
 * posts for a period.
 */
public sealed interface Owner {
  /** Returns the owner's name in the framework. */
  String name();

  /** Returns the name as used in a sentence, such as "the Chief Nurse". */
  default String displayText() {
    return name();
  }

  private static String withArticle(String name) {
    return name.startsWith("the ") ? name : "the " + name;
  }

  /** Returns a short, stable code for deadline rows and filters. */
  String code();

  /** Returns whether the person may act for this owner on that day. */
  boolean isHeldBy(PersonId person, LocalDate day, ResolutionContext in);

  /** Whether it is held by working for an agency. */
  default boolean isAgency() {
    return this instanceof OfAgency
        || this instanceof AgencyTagged
        || this instanceof ByAgency
        || this instanceof WhoeverReferred;
  }

  /**
   * The context needed to resolve who may act for an owner.
   *
   * @param scrutinyPosts the ids of the scrutiny posts
   */
  record ResolutionContext(
      Register register,
      Map<String, Body> bodies,
      Appointments appointments,
      Facts facts,
      Set<String> scrutinyPosts) {

    /** Returns a copy with these scrutiny posts. */
    public ResolutionContext scrutinisedBy(Set<String> posts) {
      return new ResolutionContext(register, bodies, appointments, facts, posts);
    }

    /**
     * Returns whether the person acts for the agency. A scrutineer acts for none, regardless of
     * employer.
     */
    boolean worksFor(PersonId person, LocalDate day, String agency) {
      return appointments.agenciesOf(person, day).contains(agency)
          && appointments.postsOf(person, day).stream().noneMatch(scrutinyPosts::contains);
    }
  }

  /** All staff of agencies with this tag. */
  record AgencyTagged(String tag, String name) implements Owner {

    @Override
    public String code() {
      return "tag:" + tag;
    }

    @Override
    public boolean isHeldBy(PersonId person, LocalDate day, ResolutionContext in) {
      return in.register().agencies().stream()
          .anyMatch(a -> a.tags().contains(tag) && in.worksFor(person, day, a.id()));
    }
  }

  /** All staff of one agency. */
  record OfAgency(String agency, String name) implements Owner {

    @Override
    public String code() {
      return "agency:" + agency;
    }

    @Override
    public boolean isHeldBy(PersonId person, LocalDate day, ResolutionContext in) {
      return in.worksFor(person, day, agency);
    }
  }

  /**
   * The holder of a post. For a post that is held per review this means its holder in any review,
   * and the engine's {@code ReviewRoles} narrows that to one.
   */
  record HolderOf(String post, String name) implements Owner {
    @Override
    public String displayText() {
      return withArticle(name);
    }

    @Override
    public String code() {
      return "post:" + post;
    }

    @Override
    public boolean isHeldBy(PersonId person, LocalDate day, ResolutionContext in) {
      return in.appointments().postsOf(person, day).contains(post)
          || in.appointments().reviewRolesOf(person, day).stream()
              .anyMatch(role -> role.post().equals(post));
    }
  }

  /** A body, meaning any person who may take a seat in it for this case. */
  record OfBody(String body, String name) implements Owner {
    @Override
    public String displayText() {
      return withArticle(name);
    }

    @Override
    public String code() {
      return "body:" + body;
    }

    @Override
    public boolean isHeldBy(PersonId person, LocalDate day, ResolutionContext in) {
      Body definition = in.bodies().get(body);
      return definition != null
          && new SeatResolver(in.register(), definition, in.appointments())
              .isSeated(person, day, in.facts());
    }
  }

  /** The chair of a body, as determined by its chair rule for this case. */
  record ChairOf(String body, String name) implements Owner {

    @Override
    public String code() {
      return "chair:" + body;
    }

    @Override
    public boolean isHeldBy(PersonId person, LocalDate day, ResolutionContext in) {
      Body definition = in.bodies().get(body);
      return definition != null
          && chairs(
              definition,
              definition.chair().chair(in.facts(), day, in.register()),
              person,
              day,
              in);
    }
  }

  private static boolean chairs(
      Body body, Chair chair, PersonId person, LocalDate day, ResolutionContext in) {
    return chair.posts().stream().anyMatch(in.appointments().postsOf(person, day)::contains)
        || body.isChairedThrough(in.appointments().heldBy(person, day))
        || chair.agency().map(a -> sitsFor(a, body, person, day, in)).orElse(false);
  }

  /** Where agencies chair in rotation, the chair is one of that agency's members with a voice. */
  private static boolean sitsFor(
      String agency, Body body, PersonId person, LocalDate day, ResolutionContext in) {
    return in.worksFor(person, day, agency)
        && new SeatResolver(in.register(), body, in.appointments())
            .of(person, person.value(), day, in.facts()).offers().stream()
                .anyMatch(offer -> offer.seat().countsOrVotes());
  }

  /**
   * A set of agencies that each owe their own response. {@link #isHeldBy} does not know which of
   * them a review has asked, so it must not grant access on its own.
   */
  sealed interface ByAgency extends Owner {
    /** Returns the agencies that owe a response, sorted by id, given those named as involved. */
    SortedSet<String> asked(Set<String> involved, Register register);
  }

  /** Each agency that was named as involved. */
  record EachInvolvedAgency(String name) implements ByAgency {
    @Override
    public SortedSet<String> asked(Set<String> involved, Register register) {
      return new TreeSet<>(involved);
    }

    @Override
    public String code() {
      return "involved";
    }

    @Override
    public boolean isHeldBy(PersonId person, LocalDate day, ResolutionContext in) {
      return !in.appointments().agenciesOf(person, day).isEmpty();
    }
  }

  /**
   * Every agency of the framework, or every agency with a tag, whether involved or not.
   *
   * @param tag empty for all agencies
   * @param withInvolved whether any other organisation that the review involves is asked too
   */
  record EveryAgency(Optional<String> tag, String name, boolean withInvolved) implements ByAgency {
    public EveryAgency(Optional<String> tag, String name) {
      this(tag, name, false);
    }

    @Override
    public SortedSet<String> asked(Set<String> involved, Register register) {
      SortedSet<String> asked = new TreeSet<>(withInvolved ? involved : Set.of());
      register.agencies().stream()
          .filter(agency -> !agency.isOrganisation())
          .filter(agency -> tag.map(agency.tags()::contains).orElse(!agency.isOutsidePartnership()))
          .map(Agency::id)
          .forEach(asked::add);
      return asked;
    }

    @Override
    public String code() {
      return "every";
    }

    @Override
    public boolean isHeldBy(PersonId person, LocalDate day, ResolutionContext in) {
      return asked(Set.of(), in.register()).stream()
          .anyMatch(agency -> in.worksFor(person, day, agency));
    }
  }

  /** The person who leads contact with the family in one case. A framework cannot name them. */
  record FamilyContact(String code) implements Owner {
    private static final String PREFIX = "family-contact:";

    /**
     * Returns the owner for a person. The code is a digest, because an id may be too long for it.
     */
    public static FamilyContact of(PersonId person) {
      return new FamilyContact(
          PREFIX + UUID.nameUUIDFromBytes(person.value().getBytes(StandardCharsets.UTF_8)));
    }

    /** Returns the owner that a code stands for, if it is a family contact. */
    public static Optional<Owner> withCode(String code) {
      return code.startsWith(PREFIX) ? Optional.of(new FamilyContact(code)) : Optional.empty();
    }

    @Override
    public String name() {
      return "Family contact";
    }

    @Override
    public String displayText() {
      return "the family contact";
    }

    @Override
    public boolean isHeldBy(PersonId person, LocalDate day, ResolutionContext in) {
      return equals(of(person));
    }
  }

  /** The referrer of the case, who can be notified but owes nothing. */
  record WhoeverReferred(String name) implements Owner {

    @Override
    public String code() {
      return "referrer";
    }

    @Override
    public boolean isHeldBy(PersonId person, LocalDate day, ResolutionContext in) {
      return false;
    }
  }

  /** Returns the id of the body that this owner is, or chairs. */
  default Optional<String> bodyId() {
    if (this instanceof OfBody ofBody) {
      return Optional.of(ofBody.body());
    }
    return this instanceof ChairOf chairOf ? Optional.of(chairOf.body()) : Optional.empty();
  }

  /** Whether it is the national Panel, to which serious incidents are notified. */
  default boolean isNationalPanel() {
    return this instanceof Outside outside && outside.nationalPanel();
  }

  /** A party outside the service, such as a national panel. Users report its responses. */
  record Outside(String name, boolean nationalPanel) implements Owner {
    /** The words by which a policy says that a notice tells the family. */
    public static final Outside FAMILY = new Outside("the family");

    public Outside(String name) {
      this(name, false);
    }

    @Override
    public String code() {
      return "outside";
    }

    @Override
    public boolean isHeldBy(PersonId person, LocalDate day, ResolutionContext in) {
      return false;
    }
  }
}
