package org.candour.engine.referrals;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Option;
import org.candour.domain.framework.Framework;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.SubjectFields;

/**
 * One person, as a referral describes them.
 *
 * @param position their place on its list; 0 is the person referred
 * @param facts present if they were referred as a subject
 */
public record ReferredPerson(
    int position, Map<String, Value> details, Optional<Map<String, Value>> facts) {
  /** Returns the id by which the other people in the referral are related to them. */
  public String id() {
    return idAt(position);
  }

  public static String idAt(int position) {
    return position == 0 ? Family.SUBJECT : Family.relativeId(position);
  }

  /** Returns those to whom someone can be related, in a referral with this many relatives. */
  public static List<Option> options(int relatives) {
    return IntStream.rangeClosed(0, relatives)
        .mapToObj(at -> new Option(idAt(at), at == 0 ? "The person referred" : "Person " + at))
        .toList();
  }

  /** Returns these people as a family of their own. The first must be the person referred. */
  public static Family asFamily(List<ReferredPerson> people, Framework framework) {
    List<FamilyMember> members =
        people.stream().map(person -> new FamilyMember(person.id(), person.details())).toList();
    Map<String, Map<String, Value>> subjects = new HashMap<>();
    people.stream()
        .skip(1)
        .forEach(person -> person.facts().ifPresent(own -> subjects.put(person.id(), own)));
    Family family = new Family(members.get(0), members.subList(1, members.size()), subjects);
    Facts facts = new Facts(people.get(0).facts().orElse(Map.of())).meaning(framework.meanings());
    return family.withFacts(new SubjectFields(framework).withSubjects(facts, family), framework);
  }
}
