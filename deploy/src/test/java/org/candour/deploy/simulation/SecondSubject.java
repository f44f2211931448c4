package org.candour.deploy.simulation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.FamilyCommand;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.time.OnDate;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.SubjectFields;

/** The first subject's twin turns out to have been harmed too, and may die later. */
record SecondSubject(World world, CaseState state) {

  /** Makes the next thing happen to them, and says what. Empty once they have died. */
  Optional<String> advance() {
    Facts facts = state.assessment().facts();
    if (!facts.hasSeveralSubjects()) {
      return Optional.of(add(facts));
    }
    return facts.others().keySet().stream()
        .filter(member -> !Family.saysDied(facts.bySubject().get(member)))
        .findFirst()
        .map(this::die);
  }

  private String add(Facts first) {
    Map<String, Value> details = new HashMap<>();
    details.put(FamilyFields.NAME, new Value.Text("Tamsin Zedwick"));
    first.dateOf(Meaning.SUBJECT_BIRTH).ifPresent(born -> details.put(FamilyFields.BORN, born));
    List<FamilyMember> relatives =
        execute(new FamilyCommand.AddRelative(details)).family().relatives();
    String member = relatives.get(relatives.size() - 1).id();
    Map<String, Value> same = ownFacts(first);
    Map<String, Value> accepted =
        Attempts.firstAccepted(
            List.of(varied(same), varied(same), same),
            facts -> execute(new FamilyCommand.RecordSubject(member, facts)));
    return "A second subject is added: " + accepted;
  }

  private Map<String, Value> ownFacts(Facts first) {
    Map<String, Value> own = new TreeMap<>();
    for (Field fact :
        new SubjectFields(world.framework())
            .askedBy(state.assessment().reviews().stream().map(ReviewStatus::type).toList())) {
      if (!SubjectFields.isShared(fact) && !(first.of(fact.id()) instanceof Value.NotKnown)) {
        own.put(fact.id(), first.of(fact.id()));
      }
    }
    return own;
  }

  /** They are alive. Any other answer may differ from the first subject's, or not be known. */
  private Map<String, Value> varied(Map<String, Value> same) {
    Map<String, Value> facts = new TreeMap<>();
    same.forEach(
        (id, value) -> {
          if (world.framework().meanings().of(id) == Meaning.SUBJECT_DIED) {
            facts.put(
                id, value instanceof Value.YesNo ? new Value.YesNo(false) : new Value.NotKnown());
          } else if (value instanceof Value.YesNo && !world.dice().oneIn(4)) {
            facts.put(id, world.dice().oneIn(3) ? new Value.YesNo(world.dice().oneIn(2)) : value);
          }
        });
    return facts;
  }

  private String die(String member) {
    execute(
        new FamilyCommand.ChangeFamilyMember(
            member,
            Map.of(
                FamilyFields.STATUS,
                new Value.Choice(FamilyFields.DIED),
                FamilyFields.DIED_ON,
                new Value.Moment(new OnDate(world.clock().today())))));
    return "The second subject dies";
  }

  private CaseView execute(FamilyCommand command) {
    return Attempts.submit(
        options ->
            world
                .casework()
                .cases()
                .execute(world.cast().manager(), state.reference(), command, options));
  }
}
