package org.candour.document.read.text;

import java.util.ArrayDeque;
import java.util.Deque;

/** Follows the fields that are open. A check box or drop-down stores its value as a setting. */
final class DocxFields {
  private final Deque<Open> open = new ArrayDeque<>();

  private static final class Open {
    String code = "";
    boolean inCode;
    boolean valueShown;
  }

  /** Reads the start, middle or end of a field, and returns what is shown there. */
  String mark(DocxNode mark, TextCollector text) {
    String type = mark.get("fldCharType");
    if (type.equals("begin")) {
      String value = value(mark.child("ffData"));
      Open field = new Open();
      field.inCode = !mark.has("ffData");
      field.valueShown = !value.isEmpty();
      open.push(field);
      return value;
    } else if (!open.isEmpty() && type.equals("separate")) {
      open.element().inCode = false;
    } else if (!open.isEmpty()) {
      Open ended = open.pop();
      if (ended.inCode
          && !inCode()
          && !DocxVocabulary.HARMLESS_FIELD.matcher(ended.code).lookingAt()) {
        text.remark(Remarks.UNKNOWN_CONTENT);
      }
    }
    return "";
  }

  void code(String more) {
    if (!open.isEmpty() && open.element().code.isBlank()) {
      open.element().code = more;
    }
  }

  boolean inCode() {
    return !open.isEmpty() && open.stream().anyMatch(field -> field.inCode);
  }

  /** Whether text would repeat the value of a check box or drop-down. */
  boolean isValueShown() {
    return !open.isEmpty() && open.element().valueShown;
  }

  void endParagraph() {
    open.forEach(field -> field.valueShown = false);
  }

  private static String value(DocxNode settings) {
    DocxNode box = settings.child("checkBox");
    if (box.exists()) {
      return box.child(box.has("checked") ? "checked" : "default").isOn() ? "☒" : "☐";
    }
    DocxNode list = settings.child("ddList");
    int chosen = list.child("result").number(list.child("default").number(0));
    return list.children("listEntry")
        .skip(Math.max(0, chosen))
        .findFirst()
        .map(DocxNode::value)
        .orElse("");
  }
}
