package org.candour.api.cases.returns;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.cases.returns.FormReading;
import org.candour.application.cases.returns.ReturnUpload;
import org.candour.application.cases.returns.WrittenChronology;
import org.candour.domain.criteria.Value;

/** What was read from an uploaded return. */
public record ReturnUploadResponse(
    String upload,
    String name,
    boolean fileOnly,
    Optional<String> sender,
    Optional<String> answer,
    Map<String, Value> answers,
    List<DoubtResponse> doubts,
    List<String> otherText,
    List<String> warnings)
    implements JsonResponse {

  /**
   * An answer or event that was left out of the answers, or needed interpreting.
   *
   * @param written the text in the file, by question or column
   */
  public record DoubtResponse(
      String question, Map<String, String> written, boolean leftOut, String message) {}

  static ReturnUploadResponse of(ReturnUpload upload) {
    FormReading reading = upload.reading();
    List<DoubtResponse> doubts = new ArrayList<>();
    Stream.concat(reading.response().stream(), reading.answers().stream())
        .filter(answer -> !answer.problem().isEmpty() || !answer.remarks().isEmpty())
        .forEach(
            answer ->
                doubts.add(
                    new DoubtResponse(
                        answer.field().id(),
                        Map.of(answer.field().id(), answer.text()),
                        answer.value().isEmpty(),
                        (answer.problem() + " " + String.join(" ", answer.remarks())).strip())));
    for (WrittenChronology.Event event : reading.events()) {
      if (event.repeated() || !event.message().isEmpty()) {
        doubts.add(
            new DoubtResponse(
                reading.chronology().orElseThrow().field().id(),
                event.cells(),
                event.repeated() || event.entry().isEmpty(),
                event.repeated() ? "The same as an earlier row." : event.message()));
      }
    }
    return new ReturnUploadResponse(
        upload.file().token(),
        upload.file().name(),
        reading.isFileOnly(),
        Optional.of(reading.sender()).filter(name -> !name.isEmpty()),
        upload.response(),
        reading.values(),
        doubts,
        reading.unplaced(),
        upload.warnings());
  }
}
