package org.candour.persistence.jpa;

import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Converter;
import org.candour.proof.ByteString;
import org.jspecify.annotations.Nullable;

/** Maps byte strings to binary columns unchanged. Public because EclipseLink instantiates it. */
@Converter(autoApply = true)
public class ByteStringConverter implements AttributeConverter<ByteString, byte[]> {
  @Override
  public byte @Nullable [] convertToDatabaseColumn(@Nullable ByteString bytes) {
    return bytes == null ? null : bytes.array();
  }

  @Override
  public @Nullable ByteString convertToEntityAttribute(byte @Nullable [] column) {
    return column == null ? null : ByteString.of(column);
  }
}
