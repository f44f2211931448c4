package org.candour.application.common.request;

import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.body.Register;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.HoldsReviewRole;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.criteria.Facts;
import org.candour.domain.framework.Constitution;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.validation.Authority;

/**
 * The role that selects a user's menu and home page: the first of these that applies to them. It
 * opens no record.
 */
public enum PrimaryRole {
  BUSINESS_UNIT,
  SCRUTINEER,
  /** Chairs a body, or holds a post that approves policy or decides, endorses or settles alone. */
  CHAIR,
  /** Holds any other post or seat, or deputises for a member. */
  MEMBER,
  /** Works for an agency and holds no post or seat. */
  AGENCY_CONTACT,

  /** Holds only appointments to single reviews. */
  REVIEWER;

  /** Derives the role from the person's current appointments. */
  static PrimaryRole of(PersonId person, Authority authority, Framework framework) {
    if (authority.isBusinessUnit(person)) {
      return BUSINESS_UNIT;
    }
    if (authority.isScrutineer(person)) {
      return SCRUTINEER;
    }
    List<Appointment> held = authority.appointments().heldBy(person, authority.day());
    if (held.stream().allMatch(appointment -> appointment.holding() instanceof WorksFor)) {
      return AGENCY_CONTACT;
    }
    if (held.stream().allMatch(appointment -> appointment.holding() instanceof HoldsReviewRole)) {
      return REVIEWER;
    }
    return chairs(authority.postsOf(person), framework, authority.day())
            || chairsAsMember(held, framework)
        ? CHAIR
        : MEMBER;
  }

  private static boolean chairsAsMember(List<Appointment> held, Framework framework) {
    return framework.bodies().values().stream()
        .map(Constitution::body)
        .anyMatch(body -> body.isChairedThrough(held));
  }

  private static boolean chairs(Set<String> posts, Framework framework, LocalDate day) {
    if (posts.isEmpty()) {
      return false;
    }
    Register register = framework.register();
    return !Collections.disjoint(posts, framework.approvingPosts())
        || decidesAlone(posts, framework)
        || framework.bodies().values().stream()
            .map(constitution -> constitution.body().chair().chair(Facts.none(), day, register))
            .anyMatch(chair -> !Collections.disjoint(posts, chair.posts()));
  }

  private static boolean decidesAlone(Set<String> posts, Framework framework) {
    Stream<Owner> deciders =
        framework.caseTypes().stream()
            .flatMap(type -> type.steps().stream())
            .filter(step -> !(step instanceof Step.Obligation))
            .map(Step::owner);
    return Stream.concat(
            deciders, framework.escalationPaths().values().stream().flatMap(EscalationPath::owners))
        .anyMatch(owner -> owner instanceof Owner.HolderOf holder && posts.contains(holder.post()));
  }

  /** Returns the code used in the REST API. */
  public String code() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
