package org.candour.document.read.text;

import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits rich text into braces, control words and the bytes of text. */
final class RtfTokens {
  private static final Pattern WORD = Pattern.compile("\\\\([a-zA-Z]{1,32})(-?\\d{1,10})? ?");

  /** A brace or control word with its number, which is 1 if absent, or else undecoded text. */
  record Token(String word, int value, String bytes) {
    boolean is(String name) {
      return word.equals(name);
    }
  }

  private final String source;
  private final Matcher word;
  private int at;

  RtfTokens(byte[] file) {
    source = new String(file, StandardCharsets.ISO_8859_1);
    word = WORD.matcher(source);
  }

  /** Returns the next token. A file that ends inside a group is damaged. */
  Token next() {
    StringBuilder bytes = new StringBuilder();
    for (char c = source.charAt(at); c != '{' && c != '}'; c = source.charAt(at)) {
      if (c != '\\') {
        at++;
        if (c != '\r' && c != '\n') {
          bytes.append(c);
        }
      } else if (source.charAt(at + 1) == '\'') {
        bytes.append((char) Integer.parseInt(source, at + 2, at + 4, 16));
        at += 4;
      } else if ("\\{}".indexOf(source.charAt(at + 1)) >= 0) {
        bytes.append(source.charAt(at + 1));
        at += 2;
      } else {
        break;
      }
    }
    return bytes.isEmpty() ? control() : new Token("", 0, bytes.toString());
  }

  private Token control() {
    if (!word.region(at, source.length()).lookingAt()) {
      at += source.charAt(at) == '\\' ? 2 : 1;
      return new Token(source.substring(at - 1, at), 1, "");
    }
    Token token =
        new Token(
            word.group(1), word.group(2) == null ? 1 : (int) Long.parseLong(word.group(2)), "");
    at = word.end() + (token.is("bin") ? Math.max(0, token.value()) : 0);
    return token;
  }

  /** Passes on the rest of the open group, without its closing brace. */
  void restOfGroup(Consumer<Token> reader) {
    int depth = 0;
    for (Token token = next(); depth > 0 || !token.is("}"); token = next()) {
      if (token.is("{")) {
        depth++;
      } else if (token.is("}")) {
        depth--;
      }
      reader.accept(token);
    }
  }

  void skipGroup() {
    restOfGroup(token -> {});
  }
}
