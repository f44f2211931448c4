package org.candour.api.cases;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.api.common.json.JsonAnswerParser;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.view.FrameworkAnswerParsers;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.Option;
import org.candour.domain.framework.Framework;
import org.candour.engine.family.Deaths;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;

/** Parses commands on the family, and the family in a referral. */
final class FamilyCommandParser {
  private static final String DETAILS = "details";

  private FamilyCommandParser() {}

  static CaseCommand add(JsonRequest json, Framework framework) {
    return new FamilyCommand.AddRelative(relative(json));
  }

  static CaseCommand change(JsonRequest json, Framework framework) {
    return new FamilyCommand.ChangeFamilyMember(json.text("member"), relative(json));
  }

  static CaseCommand remove(JsonRequest json, Framework framework) {
    return new FamilyCommand.RemoveRelative(json.text("member"));
  }

  static CaseCommand recordSubject(JsonRequest json, Framework framework) {
    return new FamilyCommand.RecordSubject(json.text("member"), facts(json, framework));
  }

  static CaseCommand recordDeath(JsonRequest json, Framework framework) {
    Optional<Value> date =
        json.optionalText("diedOn")
            .map(
                text ->
                    parser(Deaths.DETAILS)
                        .parseOne(json, "diedOn", FamilyFields.DIED_ON, json.answer("diedOn")));
    return new FamilyCommand.RecordDeath(json.text("member"), date, json.optionalText("kind"));
  }

  static CaseCommand withdrawSubject(JsonRequest json, Framework framework) {
    return new FamilyCommand.WithdrawSubject(json.text("member"));
  }

  private static Map<String, Value> facts(JsonRequest json, Framework framework) {
    return FrameworkAnswerParsers.facts(framework).parseAll(json, "facts");
  }

  private record Referred(
      Map<String, Value> details, boolean alsoSubject, Map<String, Value> facts) {}

  static Optional<ReferralCommand.ReferredFamily> referred(JsonRequest json, Framework framework) {
    List<Referred> referred =
        json.objects(
            "relatives",
            each -> new Referred(relative(each), each.flag("alsoSubject"), facts(each, framework)));
    List<Map<String, Value>> relatives = referred.stream().map(Referred::details).toList();
    Map<Integer, Map<String, Value>> subjects = new TreeMap<>();
    for (int index = 0; index < referred.size(); index++) {
      if (referred.get(index).alsoSubject()) {
        subjects.put(index, referred.get(index).facts());
      } else if (!referred.get(index).facts().isEmpty()) {
        json.addError(
            "relatives",
            "has facts for a person who is not a subject.",
            "Set “alsoSubject” for them.");
      }
    }
    if (relatives.size() > Family.MAX_RELATIVES) {
      json.addError(
          "relatives", "has too many people.", "Send at most " + Family.MAX_RELATIVES + ".");
    }
    return ReferralCommand.ReferredFamily.of(
            parser(FamilyFields.ofSubject()).parseAll(json, "subject"), relatives)
        .map(family -> family.withSubjects(subjects));
  }

  /** Accepts any member id. The engine checks that the person is in the family. */
  private static Map<String, Value> relative(JsonRequest json) {
    Map<String, JsonNode> sent = json.map(DETAILS);
    Stream<String> named =
        Stream.of(FamilyFields.RELATED_TO, FamilyFields.SECOND_RELATED_TO)
            .flatMap(id -> Stream.ofNullable(sent.get(id)))
            .filter(JsonNode::isTextual)
            .map(JsonNode::textValue);
    List<Option> people =
        Stream.concat(Stream.of(Family.SUBJECT), named)
            .distinct()
            .map(id -> new Option(id, id))
            .toList();
    return parser(FamilyFields.ofRelative(people)).parseAll(json, DETAILS);
  }

  static JsonAnswerParser parser(List<Field> fields) {
    return new JsonAnswerParser(fields.stream().collect(Collectors.groupingBy(Field::id)));
  }
}
