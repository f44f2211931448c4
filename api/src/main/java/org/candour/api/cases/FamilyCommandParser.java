package org.candour.api.cases;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.api.json.JsonAnswerParser;
import org.candour.api.json.JsonRequest;
import org.candour.application.command.CaseCommand;
import org.candour.application.command.FamilyCommand;
import org.candour.application.command.ReferralCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.Option;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;

/** Parses commands on the family, and the family in a referral. */
final class FamilyCommandParser {
  private static final String DETAILS = "details";

  private FamilyCommandParser() {}

  static CaseCommand add(JsonRequest form) {
    return new FamilyCommand.AddRelative(relative(form));
  }

  static CaseCommand change(JsonRequest form) {
    return new FamilyCommand.ChangeFamilyMember(form.text("member"), relative(form));
  }

  static CaseCommand remove(JsonRequest form) {
    return new FamilyCommand.RemoveRelative(form.text("member"));
  }

  static Optional<ReferralCommand.ReferredFamily> referred(JsonRequest form) {
    List<Map<String, Value>> relatives = form.objects("relatives", FamilyCommandParser::relative);
    if (relatives.size() > Family.MAX_RELATIVES) {
      form.addError(
          "relatives", "has too many people.", "Send at most " + Family.MAX_RELATIVES + ".");
    }
    return ReferralCommand.ReferredFamily.of(
        parser(FamilyFields.ofSubject()).parseAll(form, "subject"), relatives);
  }

  /** Accepts any member id. The engine checks that the person is in the family. */
  private static Map<String, Value> relative(JsonRequest form) {
    Map<String, JsonNode> sent = form.map(DETAILS);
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
    return parser(FamilyFields.ofRelative(people)).parseAll(form, DETAILS);
  }

  private static JsonAnswerParser parser(List<Field> fields) {
    return new JsonAnswerParser(fields.stream().collect(Collectors.groupingBy(Field::id)));
  }
}
