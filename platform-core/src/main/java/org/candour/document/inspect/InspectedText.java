package org.candour.document.inspect;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Everything that could be read from a file, and a count of what could not. */
public final class InspectedText {
  /** The largest file that is read, in bytes. */
  public static final int MAX_BYTES = 50 * 1024 * 1024;

  private static final int MAX_CHARACTERS = 5_000_000;

  private final List<TextBlock> blocks = new ArrayList<>();
  private final Map<UncheckedKind, Integer> unchecked = new EnumMap<>(UncheckedKind.class);
  private long characters;

  private InspectedText() {}

  /** Reads a file of this media type. A failure is reported as unchecked, never thrown. */
  public static InspectedText of(String mediaType, byte[] content) {
    InspectedText text = new InspectedText();
    try {
      if (mediaType.equals("application/pdf")) {
        new PdfTextReader(text).read(content);
      } else if (mediaType.contains("openxmlformats") || mediaType.contains("opendocument")) {
        new OfficePackageReader(text).read(content, mediaType.contains("spreadsheetml"));
      } else if (mediaType.equals("application/x-ole-storage")) {
        new OldWordReader(text).read(content);
      } else if (mediaType.equals("text/plain")) {
        text.add(TextLocation.BODY, decode(content));
      } else {
        text.addUnchecked(
            mediaType.startsWith("image/") ? UncheckedKind.PICTURE : UncheckedKind.UNREADABLE_FILE);
      }
    } catch (IOException | RuntimeException | StackOverflowError unreadable) {
      text.addUnchecked(UncheckedKind.UNREADABLE_FILE);
    }
    return text;
  }

  /** Returns the result for a file that cannot be opened at all. */
  public static InspectedText unreadable() {
    InspectedText text = new InspectedText();
    text.addUnchecked(UncheckedKind.UNREADABLE_FILE);
    return text;
  }

  private static String decode(byte[] content) {
    if (content.length > 1 && (content[0] & 0xff) + (content[1] & 0xff) == 0xff + 0xfe) {
      return new String(content, StandardCharsets.UTF_16);
    }
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(content)).toString();
    } catch (CharacterCodingException notUtf8) {
      return new String(content, Charset.forName("windows-1252"));
    }
  }

  public List<TextBlock> blocks() {
    return Collections.unmodifiableList(blocks);
  }

  public Map<UncheckedKind, Integer> unchecked() {
    return Collections.unmodifiableMap(unchecked);
  }

  void add(TextLocation location, @Nullable String text) {
    if (text != null) {
      add(TextBlock.of(location, text));
    }
  }

  void add(TextBlock block) {
    if (block.spans().isEmpty() || block.text().isBlank()) {
      return;
    }
    characters += block.text().length();
    if (characters > MAX_CHARACTERS) {
      throw new IllegalStateException("The file holds too much text to search");
    }
    blocks.add(block);
  }

  void addUnchecked(UncheckedKind kind) {
    unchecked.merge(kind, 1, Integer::sum);
  }
}
