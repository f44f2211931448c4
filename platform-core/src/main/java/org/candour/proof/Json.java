package org.candour.proof;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A minimal JSON parser (RFC 8259), so that entries can be verified without the library that wrote
 * them. Numbers are left as text.
 */
final class Json {
  private static final int DEEPEST = 200;

  private final String text;
  private int at;
  private int depth;

  private final String passedOver;

  private Json(String text, String passedOver) {
    this.text = text;
    this.passedOver = passedOver;
  }

  /** A JSON value: an object, an array, or a scalar held as text. */
  record Node(Map<String, Node> fields, List<Node> items, Optional<String> words) {
    private static final Node NOTHING = new Node(Map.of(), List.of(), Optional.empty());

    private static Node of(String words) {
      return new Node(Map.of(), List.of(), Optional.of(words));
    }

    /** Returns the named field, or an empty node. */
    Node field(String name) {
      return fields.getOrDefault(name, NOTHING);
    }

    /** Returns the named field's text, or an empty string if it is missing or null. */
    String word(String name) {
      return field(name).words().orElse("");
    }

    /** Visits this node and all its descendants. */
    void each(Consumer<Node> look) {
      look.accept(this);
      fields.values().forEach(node -> node.each(look));
      items.forEach(node -> node.each(look));
    }
  }

  /**
   * Parses JSON text.
   *
   * @throws IllegalArgumentException if it is not valid JSON
   */
  static Node parse(String text) {
    return parse(text, "");
  }

  /**
   * Parses JSON text but skips one top-level field, scanning its strings and brackets without
   * building nodes.
   */
  static Node parse(String text, String passedOver) {
    Json reader = new Json(text, passedOver);
    Node node = reader.value();
    reader.blank();
    if (reader.at < text.length()) {
      throw reader.wrong();
    }
    return node;
  }

  private IllegalArgumentException wrong() {
    return new IllegalArgumentException("no JSON at character " + (at + 1));
  }

  private void blank() {
    while (at < text.length() && text.charAt(at) <= ' ') {
      at++;
    }
  }

  private char next() {
    if (at >= text.length()) {
      throw wrong();
    }
    return text.charAt(at);
  }

  private Node value() {
    blank();
    char first = next();
    if (first == '{' || first == '[') {
      if (++depth > DEEPEST) {
        throw wrong();
      }
      at++;
      Node node = first == '{' ? object() : array();
      depth--;
      return node;
    }
    return first == '"' ? Node.of(string()) : bare();
  }

  private Node object() {
    Map<String, Node> fields = new LinkedHashMap<>();
    blank();
    if (next() == '}') {
      at++;
      return new Node(fields, List.of(), Optional.empty());
    }
    while (true) {
      blank();
      String name = string();
      blank();
      expect(':');
      if (depth == 1 && name.equals(passedOver)) {
        pass();
      } else if (fields.put(name, value()) != null) {
        throw wrong(); // a duplicate key would be ambiguous
      }
      if (last('}')) {
        return new Node(fields, List.of(), Optional.empty());
      }
    }
  }

  /** Skips an object or array. */
  private void pass() {
    blank();
    int open = 0;
    do {
      char c = next();
      at++;
      if (c == '{' || c == '[') {
        open++;
      } else if (c == '}' || c == ']') {
        open--;
      } else if (c == '"') {
        passString();
      } else if (open == 0) {
        throw wrong();
      }
    } while (open > 0);
  }

  private void passString() {
    while (next() != '"') {
      at += next() == '\\' ? 2 : 1;
    }
    at++;
  }

  private Node array() {
    List<Node> items = new ArrayList<>();
    blank();
    if (next() == ']') {
      at++;
      return new Node(Map.of(), items, Optional.empty());
    }
    while (true) {
      items.add(value());
      if (last(']')) {
        return new Node(Map.of(), items, Optional.empty());
      }
    }
  }

  private boolean last(char closes) {
    blank();
    if (next() == closes) {
      at++;
      return true;
    }
    expect(',');
    return false;
  }

  private void expect(char wanted) {
    if (next() != wanted) {
      throw wrong();
    }
    at++;
  }

  private String string() {
    expect('"');
    int from = at;
    while (next() != '"' && next() != '\\') {
      at++;
    }
    if (next() == '"') {
      return text.substring(from, at++);
    }
    StringBuilder read = new StringBuilder(text.substring(from, at));
    while (next() != '"') {
      char c = text.charAt(at++);
      read.append(c == '\\' ? escaped() : c);
    }
    at++;
    return read.toString();
  }

  private char escaped() {
    char c = next();
    at++;
    return switch (c) {
      case '"', '\\', '/' -> c;
      case 'b' -> '\b';
      case 'f' -> '\f';
      case 'n' -> '\n';
      case 'r' -> '\r';
      case 't' -> '\t';
      case 'u' -> unicode();
      default -> throw wrong();
    };
  }

  private char unicode() {
    if (at + 4 > text.length()) {
      throw wrong();
    }
    char read = (char) Integer.parseInt(text, at, at + 4, 16);
    at += 4;
    return read;
  }

  /** Parses a number, true, false or null. */
  private Node bare() {
    int from = at;
    while (at < text.length() && ",]} \n\r\t".indexOf(text.charAt(at)) < 0) {
      at++;
    }
    String word = text.substring(from, at);
    boolean number = !word.isEmpty() && "-0123456789".indexOf(word.charAt(0)) >= 0;
    if (!number && !word.equals("true") && !word.equals("false") && !word.equals("null")) {
      throw wrong();
    }
    return word.equals("null") ? Node.NOTHING : Node.of(word);
  }
}
