package org.candour.config;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.config.error.ErrorCollector;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.error.SourceLocation;
import org.candour.config.yaml.YamlNode;
import org.candour.domain.time.LondonTime;

/**
 * The values of a document whose validity depends on who submits it and when. They are checked
 * apart from the rest, so that one reading of a text serves every {@link UploadContext}.
 */
record FrameworkHeader(Optional<YamlNode.Text> partnership, Optional<ReviewDate> reviewDate) {
  /** The date by which the framework is to be reviewed. */
  record ReviewDate(SourceLocation location, LocalDate day) {}

  /** Rejects another partnership's document, and warns if the review date has passed. */
  void check(UploadContext upload, ErrorCollector errors) {
    if (partnership.isPresent() && upload.partnership().isPresent()) {
      YamlNode.Text written = partnership.get();
      String expected = upload.partnership().get().value();
      if (!written.text().equals(expected)) {
        errors.add(written.location(), Kind.OTHER_PARTNERSHIP, written.text(), expected);
      }
    }
    reviewDate
        .filter(date -> upload.today().filter(date.day()::isBefore).isPresent())
        .ifPresent(
            date ->
                errors.add(date.location(), Kind.REVIEW_DAY_PASSED, LondonTime.format(date.day())));
  }
}
