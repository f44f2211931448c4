package org.candour.application.work.business;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.body.Post;
import org.candour.domain.criteria.Facts;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.RecurringDuty;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.ScrutinyRules;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.engine.tasks.TaskOwner;
import org.candour.engine.validation.Authority;

/** Says which group each kind of business belongs to, and who does its work today. */
record BusinessOwners(Framework framework, Authority authority, Map<String, String> names) {
  static BusinessOwners of(RequestContext request) {
    return new BusinessOwners(request.framework(), request.authority(), request.data().names());
  }

  Stream<BusinessGroup> bodies() {
    return framework.bodies().keySet().stream().flatMap(id -> body(id).stream());
  }

  Stream<BusinessGroup> scrutineers() {
    return framework.posts().values().stream()
        .filter(post -> framework.scrutinyPosts().contains(post.id()))
        .map(BusinessOwners::role);
  }

  Optional<BusinessGroup> body(String id) {
    return framework.body(id).map(body -> new BusinessGroup(id, body.name(), true));
  }

  /** Returns the body that a party is, or chairs. */
  Optional<BusinessGroup> bodyOf(Owner party) {
    if (party instanceof Owner.ChairOf chair) {
      return body(chair.body());
    }
    return party instanceof Owner.OfBody group ? body(group.body()) : Optional.empty();
  }

  /**
   * A scrutineer's work is their own. Other work belongs to the body that opens it, or else to the
   * first that has a step in it, or else to the role that opens it.
   */
  BusinessGroup of(ReviewType type) {
    List<Owner> openers = type.referral().by();
    Stream<BusinessGroup> bodies =
        ScrutinyRules.of(type).applies()
            ? Stream.empty()
            : Stream.concat(
                openers.stream()
                    .flatMap(opener -> bodyOf(opener).or(() -> chairedBy(opener)).stream()),
                type.steps().stream().flatMap(step -> bodyOf(step.owner()).stream()));
    return Stream.concat(bodies, openers.stream().flatMap(opener -> role(opener).stream()))
        .findFirst()
        .orElseGet(this::businessUnit);
  }

  /** A recurring task is listed where the work that it opens will be. */
  BusinessGroup of(RecurringDuty duty) {
    return duty.opens()
        .flatMap(framework::pathway)
        .map(this::of)
        .or(() -> duty.body().flatMap(this::body))
        .or(() -> bodyOf(duty.owner()))
        .or(() -> role(duty.owner()))
        .orElseGet(this::businessUnit);
  }

  private Optional<BusinessGroup> chairedBy(Owner party) {
    if (!(party instanceof Owner.HolderOf holder)
        || framework.businessUnitPosts().contains(holder.post())) {
      return Optional.empty();
    }
    return bodies()
        .filter(
            group ->
                framework
                    .body(group.id())
                    .orElseThrow()
                    .chair()
                    .chair(Facts.none(), authority.day(), framework.register())
                    .posts()
                    .contains(holder.post()))
        .findFirst();
  }

  private Optional<BusinessGroup> role(Owner party) {
    return party instanceof Owner.HolderOf holder
        ? Optional.ofNullable(framework.posts().get(holder.post())).map(BusinessOwners::role)
        : Optional.empty();
  }

  private static BusinessGroup role(Post post) {
    return new BusinessGroup(post.id(), post.name(), false);
  }

  private BusinessGroup businessUnit() {
    return framework.posts().values().stream()
        .filter(post -> framework.businessUnitPosts().contains(post.id()))
        .findFirst()
        .map(BusinessOwners::role)
        .orElseGet(
            () -> new BusinessGroup("business-unit", TaskOwner.BUSINESS_UNIT.label(), false));
  }

  boolean includes(BusinessGroup group, PersonId person) {
    return group.isBody()
        ? holds(new Owner.OfBody(group.id(), group.name()), person)
            || holds(new Owner.ChairOf(group.id(), group.name()), person)
        : authority.postsOf(person).contains(group.id());
  }

  boolean holds(Owner party, PersonId person) {
    return party.isHeldBy(person, authority.day(), authority.seats(framework, Facts.none()));
  }

  List<String> holders(BusinessGroup group) {
    return group.isBody()
        ? List.of()
        : authority.appointments().holdersOf(group.id(), authority.day()).stream()
            .map(person -> PersonNames.nameOf(names, person))
            .sorted()
            .toList();
  }

  /** A body's work is named as its own, although the business unit gets the reminders. */
  String nameOf(Owner party) {
    return party instanceof Owner.OfBody
        ? party.displayText()
        : nameOf(TaskOwner.of(party), Optional.of(party));
  }

  /** Names the one person who has a task, or their role if there are several or none. */
  String nameOf(TaskOwner owner, Optional<Owner> role) {
    List<PersonId> people =
        owner.isBusinessUnit()
            ? List.copyOf(authority.businessUnitMembers())
            : authority
                .people()
                .filter(
                    person ->
                        owner.is(person)
                            || role.filter(
                                    party ->
                                        party.code().equals(owner.code()) && holds(party, person))
                                .isPresent())
                .toList();
    return people.size() == 1 && owner.agency().isEmpty()
        ? PersonNames.nameOf(names, people.get(0))
        : owner.name();
  }
}
