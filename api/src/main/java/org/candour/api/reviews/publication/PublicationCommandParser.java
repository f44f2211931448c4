package org.candour.api.reviews.publication;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.view.FrameworkAnswerParsers;
import org.candour.application.common.command.PublicationCommand;
import org.candour.domain.form.WebAddress;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.PublishedFileKind;

/** Parses requests for publication commands. The {@code do} field selects the command. */
public record PublicationCommandParser(
    JsonRequest json, Framework framework, String review, String step) {
  private static final Map<String, Function<PublicationCommandParser, PublicationCommand>> PARSERS =
      Map.of(
          "prepare-release", PublicationCommandParser::prepare,
          "submit-release", PublicationCommandParser::submit,
          "confirm-release", PublicationCommandParser::confirm,
          "return-release", PublicationCommandParser::askForChanges,
          "publish-release", PublicationCommandParser::publish,
          "withdraw-release", PublicationCommandParser::withdraw,
          "keep-release", PublicationCommandParser::keep);

  /** Returns the allowed values of {@code do}. */
  public static Set<String> names() {
    return PARSERS.keySet();
  }

  /** Parses the command. Validation errors are collected in the request. */
  public static PublicationCommand read(JsonRequest json, Framework framework) {
    return json.command(PARSERS)
        .apply(
            new PublicationCommandParser(json, framework, json.text("review"), json.text("step")));
  }

  private PublicationCommand prepare() {
    Map<Long, PublishedFileKind> kinds = new HashMap<>();
    List<Long> files = json.objects("files", file -> chosenFile(file, kinds));
    return new PublicationCommand.PrepareRelease(
        review,
        step,
        json.optionalText("answer"),
        files,
        json.text("title"),
        json.narrative("summary"),
        json.optionalText("reviewer").orElse(""),
        json.optionalText("editionNote").orElse(""),
        List.copyOf(json.texts("themes")),
        json.optionalText("otherNames").orElse(""),
        kinds);
  }

  private static long chosenFile(JsonRequest file, Map<Long, PublishedFileKind> kinds) {
    long sequence = file.sequenceNumber("place");
    file.optionalOneOf("kind", PublishedFileKind.byCode())
        .ifPresent(kind -> kinds.put(sequence, kind));
    return sequence;
  }

  private PublicationCommand submit() {
    return new PublicationCommand.SubmitRelease(
        review,
        step,
        json.sequenceNumber("draft"),
        Optional.of(json.person("checker")),
        json.optionalNarrative("reason").orElse(""),
        json.flag("lookedAtUnchecked"));
  }

  private PublicationCommand confirm() {
    return new PublicationCommand.ConfirmRelease(review, step, json.sequenceNumber("draft"));
  }

  private PublicationCommand askForChanges() {
    return new PublicationCommand.ReturnRelease(
        review, step, json.sequenceNumber("draft"), json.narrative("reason"));
  }

  private PublicationCommand publish() {
    return new PublicationCommand.PublishRelease(
        review,
        step,
        json.sequenceNumber("draft"),
        json.flag("hosted"),
        json.optionalLongText("address", WebAddress.LONGEST).orElse(""),
        FrameworkAnswerParsers.questions(framework).parseAll(json, "answers"));
  }

  private PublicationCommand withdraw() {
    return new PublicationCommand.WithdrawRelease(
        review, step, json.flag("urgent"), json.narrative("reason"));
  }

  private PublicationCommand keep() {
    return new PublicationCommand.KeepRelease(review, step);
  }
}
