package org.candour.application.assurance.learning;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.candour.domain.form.TextInput;
import org.candour.domain.rule.Reason;
import org.candour.engine.learning.Course;
import org.candour.engine.people.WorkEmailAddress;

/**
 * Reads a pasted attendance list. Each line has a name, an email address and optionally the address
 * of that person's manager, as cells of a spreadsheet or separated by commas.
 */
final class ParticipantListParser {
  private static final String FIELD = "list";
  private static final int MAX_ERRORS = 10;
  private static final Pattern SEPARATOR = Pattern.compile("[\\s,;<>()\"]+");

  /** An email program copies recipients onto one line. */
  private static final Pattern LINE_END = Pattern.compile("\\R|(?<=>) *;");

  private final Map<String, Course.Participant> known = new HashMap<>();
  private final List<Course.Participant> added = new ArrayList<>();
  private final List<Reason> errors = new ArrayList<>();

  /** Parses the text. An address that is repeated, or already on the course, counts once. */
  ParticipantListParser(String text, List<Course.Participant> existing) {
    existing.forEach(participant -> known.put(participant.email(), participant));
    String[] lines = LINE_END.split(text, -1);
    for (int i = 0; i < lines.length && errors.size() < MAX_ERRORS; i++) {
      String line = TextInput.strip(TextInput.normalise(lines[i]));
      boolean heading =
          i == 0 && !line.contains("@") && line.toLowerCase(Locale.ROOT).contains("mail");
      if (!line.isBlank() && !heading) {
        read(i + 1, line);
      }
    }
    if (errors.isEmpty() && added.isEmpty()) {
      errors.add(
          Reason.input(
              FIELD,
              text.contains("@")
                  ? "Everyone in this list has already been added."
                  : "Paste the list of participants."));
    }
  }

  private void read(int number, String line) {
    List<String> addresses =
        SEPARATOR
            .splitAsStream(line)
            .filter(word -> word.contains("@"))
            .map(word -> WorkEmailAddress.extract(word).toLowerCase(Locale.ROOT))
            .toList();
    if (addresses.isEmpty() || !addresses.stream().allMatch(WorkEmailAddress::isValid)) {
      addError(number, "needs an email address such as name@example.org.");
      return;
    }
    if (addresses.size() > 2 || Set.copyOf(addresses).size() < addresses.size()) {
      addError(
          number, "must have one person’s address, and at most a different one for their manager.");
      return;
    }
    String name =
        SEPARATOR
            .splitAsStream(line)
            .takeWhile(word -> !word.contains("@"))
            .collect(Collectors.joining(" "))
            .strip();
    Course.Participant participant =
        new Course.Participant(
            0, name, addresses.get(0), addresses.size() > 1 ? addresses.get(1) : "");
    Course.Participant earlier = known.putIfAbsent(participant.email(), participant);
    if (earlier == null) {
      added.add(participant);
    } else if (!participant.managerEmail().isEmpty()
        && !participant.managerEmail().equals(earlier.managerEmail())) {
      addError(
          number,
          "repeats a participant with a different manager. Remove the earlier entry first.");
    }
  }

  private void addError(int line, String problem) {
    errors.add(Reason.input(FIELD, "Line " + line + " " + problem));
  }

  List<Course.Participant> added() {
    return added;
  }

  List<Reason> errors() {
    return errors;
  }
}
