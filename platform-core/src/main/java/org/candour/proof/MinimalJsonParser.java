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
final class MinimalJsonParser {
  private static final int MAX_DEPTH = 200;

  private final String text;
  private int position;
  private int depth;

  private final String skippedField;

  private MinimalJsonParser(String text, String skippedField) {
    this.text = text;
    this.skippedField = skippedField;
  }

  /** A JSON value: an object, an array, or a scalar held as text. */
  record Node(Map<String, Node> fields, List<Node> items, Optional<String> scalar) {
    private static final Node NOTHING = new Node(Map.of(), List.of(), Optional.empty());

    private static Node of(String text) {
      return new Node(Map.of(), List.of(), Optional.of(text));
    }

    /** Returns the named field, or an empty node. */
    Node field(String name) {
      return fields.getOrDefault(name, NOTHING);
    }

    /** Returns the named field's text, or an empty string if it is missing or null. */
    String text(String name) {
      return field(name).scalar().orElse("");
    }

    /** Visits this node and all its descendants. */
    void visit(Consumer<Node> look) {
      look.accept(this);
      fields.values().forEach(node -> node.visit(look));
      items.forEach(node -> node.visit(look));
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
  static Node parse(String text, String skippedField) {
    MinimalJsonParser reader = new MinimalJsonParser(text, skippedField);
    Node node = reader.value();
    reader.skipWhitespace();
    if (reader.position < text.length()) {
      throw reader.syntaxError();
    }
    return node;
  }

  private IllegalArgumentException syntaxError() {
    return new IllegalArgumentException("invalid JSON at character " + (position + 1));
  }

  private void skipWhitespace() {
    while (position < text.length() && text.charAt(position) <= ' ') {
      position++;
    }
  }

  private char peek() {
    if (position >= text.length()) {
      throw syntaxError();
    }
    return text.charAt(position);
  }

  private Node value() {
    skipWhitespace();
    char first = peek();
    if (first == '{' || first == '[') {
      if (++depth > MAX_DEPTH) {
        throw syntaxError();
      }
      position++;
      Node node = first == '{' ? object() : array();
      depth--;
      return node;
    }
    return first == '"' ? Node.of(string()) : literal();
  }

  private Node object() {
    Map<String, Node> fields = new LinkedHashMap<>();
    skipWhitespace();
    if (peek() == '}') {
      position++;
      return new Node(fields, List.of(), Optional.empty());
    }
    while (true) {
      skipWhitespace();
      String name = string();
      skipWhitespace();
      expect(':');
      if (depth == 1 && name.equals(skippedField)) {
        skipContainer();
      } else if (fields.put(name, value()) != null) {
        throw syntaxError(); // a duplicate key would be ambiguous
      }
      if (consumeEndOrComma('}')) {
        return new Node(fields, List.of(), Optional.empty());
      }
    }
  }

  /** Skips an object or array. */
  private void skipContainer() {
    skipWhitespace();
    int open = 0;
    do {
      char c = peek();
      position++;
      if (c == '{' || c == '[') {
        open++;
      } else if (c == '}' || c == ']') {
        open--;
      } else if (c == '"') {
        skipString();
      } else if (open == 0) {
        throw syntaxError();
      }
    } while (open > 0);
  }

  private void skipString() {
    while (peek() != '"') {
      position += peek() == '\\' ? 2 : 1;
    }
    position++;
  }

  private Node array() {
    List<Node> items = new ArrayList<>();
    skipWhitespace();
    if (peek() == ']') {
      position++;
      return new Node(Map.of(), items, Optional.empty());
    }
    while (true) {
      items.add(value());
      if (consumeEndOrComma(']')) {
        return new Node(Map.of(), items, Optional.empty());
      }
    }
  }

  private boolean consumeEndOrComma(char closes) {
    skipWhitespace();
    if (peek() == closes) {
      position++;
      return true;
    }
    expect(',');
    return false;
  }

  private void expect(char wanted) {
    if (peek() != wanted) {
      throw syntaxError();
    }
    position++;
  }

  private String string() {
    expect('"');
    int from = position;
    while (peek() != '"' && peek() != '\\') {
      position++;
    }
    if (peek() == '"') {
      return text.substring(from, position++);
    }
    StringBuilder read = new StringBuilder(text.substring(from, position));
    while (peek() != '"') {
      char c = text.charAt(position++);
      read.append(c == '\\' ? escaped() : c);
    }
    position++;
    return read.toString();
  }

  private char escaped() {
    char c = peek();
    position++;
    return switch (c) {
      case '"', '\\', '/' -> c;
      case 'b' -> '\b';
      case 'f' -> '\f';
      case 'n' -> '\n';
      case 'r' -> '\r';
      case 't' -> '\t';
      case 'u' -> unicode();
      default -> throw syntaxError();
    };
  }

  private char unicode() {
    if (position + 4 > text.length()) {
      throw syntaxError();
    }
    char read = (char) Integer.parseInt(text, position, position + 4, 16);
    position += 4;
    return read;
  }

  /** Parses a number, true, false or null. */
  private Node literal() {
    int from = position;
    while (position < text.length() && ",]} \n\r\t".indexOf(text.charAt(position)) < 0) {
      position++;
    }
    String word = text.substring(from, position);
    boolean number = !word.isEmpty() && "-0123456789".indexOf(word.charAt(0)) >= 0;
    if (!number && !word.equals("true") && !word.equals("false") && !word.equals("null")) {
      throw syntaxError();
    }
    return word.equals("null") ? Node.NOTHING : Node.of(word);
  }
}
